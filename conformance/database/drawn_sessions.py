"""Scripts of two and three sessions that meet at a few rows. Each is a generator: it is sent the sessions that wait,
and yields the next (session, statement)."""

LEVELS = ["read uncommitted", "read committed", "read committed", "repeatable read", "repeatable read",
          "repeatable read", "serializable"]


def rows_of(draw):
    key = draw.randint(1, 12)
    return draw.choice([f"id = {key}"] * 6 + [
        f"id > {key}", f"id >= {key}", f"id < {key}", f"id <= {key}", f"id between {key} and {key + draw.randint(1, 3)}",
        f"v = {draw.randint(0, 3)}", f"id > {key} and v < 2"])


def row_statement(draw):
    row = lambda: f"({draw.randint(1, 12)}, {draw.randint(0, 3)})"
    where = rows_of(draw)
    return draw.choice([
        "select * from t", f"select * from t where {where}", f"select count(*), sum(v) from t where {where}",
        f"select * from t where {where} for update", f"select * from t where {where} lock in share mode",
        f"insert into t values {row()}", f"insert into t values {row()}", f"insert into t values {row()}, {row()}",
        f"insert ignore into t values {row()}", f"replace into t values {row()}",
        f"insert into t values {row()} on duplicate key update v = v + 1",
        f"update t set v = v + 1 where {where}", f"update t set v = {draw.randint(0, 3)} where {where}",
        f"update t set v = v - 1 where {where}", f"delete from t where {where}",
        f"insert into log (v) values ({draw.randint(0, 9)})", "select * from log"])


def locks(draw):
    """Isolation, row and gap locks, deadlocks, savepoints."""
    keys = sorted(draw.sample(range(1, 13), draw.randint(2, 6)))
    yield 0, "create table t (id int primary key, v int)"
    yield 0, "create table log (id int primary key auto_increment, v int)"
    yield 0, "insert into t values " + ", ".join(f"({key}, {draw.randint(0, 3)})" for key in keys)
    # When deleted rows are purged is up to the real server's threads, and changes the gaps: a snapshot keeps them.
    yield 0, "start transaction with consistent snapshot"
    sessions = range(1, draw.randint(2, 3) + 1)
    for session in sessions:
        yield session, f"set session transaction isolation level {draw.choice(LEVELS)}"
        waiting = yield session, draw.choice(["begin", "begin", "set autocommit = 0"])
    for _ in range(draw.randint(15, 35)):
        session = draw.choice([each for each in sessions if each not in waiting])
        if draw.random() < (0.3 if waiting else 0.15):
            statement = draw.choice(["commit", "rollback", "begin", "begin", "savepoint s", "rollback to s"])
        else:
            statement = row_statement(draw)
        waiting = yield session, statement
    yield from ending(sessions, waiting, ["t", "log"])


def definitions(draw):
    """Definitions that change under open transactions, and wait for them."""
    yield 0, "create table t (id int primary key, v int)"
    waiting = yield 0, "insert into t values (1, 1), (2, 2)"
    for number in range(draw.randint(15, 30)):
        session = draw.choice([each for each in (1, 2, 3) if each not in waiting])
        key = 10 * session + draw.randint(0, 2)  # each its own rows
        if session == 3:
            statement = draw.choice([f"alter table t add column c{number} int", "truncate table t", "drop table t",
                                     "create table if not exists t (id int primary key, v int)", "select * from t"])
        else:
            statement = draw.choice(["begin", "begin", "commit", "rollback", "select * from t", "select * from t",
                                     f"insert into t (id, v) values ({key}, {number})",
                                     f"create table other{number} (a int)"])
        waiting = yield session, statement
    yield from ending((1, 2, 3), waiting, ["t"])


def ending(sessions, waiting, tables):
    left = list(sessions)
    while left:
        session = next(each for each in left if each not in waiting)
        left.remove(session)
        waiting = yield session, "commit"
    for table in tables:
        yield 1, f"select * from {table}"
