"""Scripts whose binary log is compared: every type, every kind of change, definitions, rotation, the global read lock."""
import struct
import zlib

from drawn_sessions import ending


def text(draw, most):
    return "'" + "".join(draw.choice("ab é") for _ in range(draw.randint(0, most))) + "'"


def fraction(draw):
    return draw.choice(["", f".{draw.randint(0, 999999):06}"])


def column(draw):
    """A type, and what draws its values."""
    digits, whole, scale = draw.randint(0, 6), draw.randint(1, 22), draw.randint(0, 20)
    bits, members = draw.randint(1, 64), draw.randint(1, 12)
    name, size = draw.choice([("tinyint", 8), ("smallint", 16), ("mediumint", 24), ("int", 32), ("bigint", 64)])
    day = lambda years: f"{draw.randint(*years)}-{draw.randint(1, 12):02}-{draw.randint(1, 28):02}"
    clock = lambda hours: f"{draw.randint(0, hours):02}:{draw.randint(0, 59):02}:{draw.randint(0, 59):02}{fraction(draw)}"
    listed = ", ".join(f"'m{each}'" for each in range(members))
    return draw.choice([
        (name, lambda: draw.randint(-2 ** (size - 1), 2 ** (size - 1) - 1)),
        (f"{name} unsigned", lambda: draw.randint(0, 2 ** size - 1)),
        (f"decimal({whole + scale},{scale})",
         lambda: f"{draw.choice('-+')}{draw.randrange(10 ** (whole - 1))}.{draw.randrange(10 ** 9)}"),
        (draw.choice(["float", "double"]), lambda: draw.randint(-9999, 9999) / 8),
        (f"{draw.choice(['char', 'varchar'])}({draw.choice([9, 63, 64, 200])})"
         f"{draw.choice(['', ' character set latin1', ' character set utf8mb3'])}", lambda: text(draw, 9)),
        (draw.choice(["binary(9)", "varbinary(9)", "varbinary(300)"]), lambda: text(draw, 4)),
        (draw.choice(["tiny", "", "medium", "long"]) + draw.choice(["text", "blob"]), lambda: text(draw, 12)),
        ("mediumtext", lambda: f"repeat('x', {draw.randint(0, 6000)})"),
        ("date", lambda: draw.choice([f"'{day((1000, 9999))}'"] * 5 + ["'0000-00-00'"])),
        (f"time({digits})", lambda: f"'{draw.choice(['', '-'])}{clock(837)}'"),
        (f"datetime({digits})", lambda: draw.choice([f"'{day((1000, 9999))} {clock(23)}'"] * 5 + ["'0000-00-00'"])),
        (f"timestamp({digits}) null", lambda: f"'{day((1971, 2037))} {clock(23)}'"),
        ("year", lambda: draw.choice([draw.randint(0, 99), draw.randint(1900, 2156), "'0'"])),
        (f"bit({bits})", lambda: draw.choice([f"b'{draw.getrandbits(bits):b}'", draw.getrandbits(bits + 1) >> 1, "'a'"])),
        (f"enum({listed})", lambda: draw.randint(1, members)),
        (f"set({listed})", lambda: draw.getrandbits(members)),
        ("json", lambda: f"'[{draw.randint(0, 99)}]'")])


def logs(draw):
    columns = [column(draw) for _ in range(draw.randint(1, 10))]
    value = lambda number: "null" if draw.random() < 0.15 else columns[number][1]()
    row = lambda: f"({draw.randint(1, 9)}, {', '.join(str(value(each)) for each in range(len(columns)))})"
    yield 0, "reset master"
    yield 0, f"create table t (id int primary key, {', '.join(f'c{n} {each[0]}' for n, each in enumerate(columns))})"
    yield 0, "create table u (id int primary key, k int unique, v int)"
    yield 0, "create table p (id int primary key, v int)"
    action = draw.choice(["on delete cascade", "on delete set null", "on delete cascade on update cascade", ""])
    waiting = yield 0, f"create table c (id int primary key, p int, foreign key (p) references p (id) {action})"
    for number in range(draw.randint(25, 45)):
        session = draw.choice([each for each in (1, 1, 1, 2, 2, 2, 3) if each not in waiting])
        a, b, c, which = draw.randint(1, 4), draw.randint(1, 4), draw.randint(1, 2), draw.randrange(len(columns))
        if session == 3:
            statements = ["unlock tables"] if waiting else [
                "flush binary logs", "flush tables with read lock", "unlock tables", "select @@gtid_binlog_pos",
                "create table if not exists x (a int)", "drop table if exists x, y", "truncate x", "create table x (a int)", "rename table x to y",
                f"alter table x add b{number} int", f"create table z{number} like x", "show master status"]
        elif draw.random() < 0.25:
            statements = ["begin", "begin", "commit", "commit", "rollback", "savepoint s", "rollback to s"]
        elif session == 1:
            statements = [f"insert into t values {row()}", f"insert ignore into t values {row()}, {row()}, {row()}",
                          f"replace into t values {row()}, {row()}", f"update t set c{which} = {value(which)} where id > {a}",
                          f"delete from t where id % 4 = {a}"]
        else:
            statements = [f"replace into u values ({a}, {b}, {c})", f"replace into p values ({a}, {c})",
                          f"insert into u values ({a}, {b}, {c}) on duplicate key update v = {c}",
                          f"insert into p values ({a}, {c})", f"insert into c values ({number}, {a})",
                          f"delete from p where id = {a}", f"update p set id = {b} where id = {a}"]
        waiting = yield session, draw.choice(statements)
    waiting = yield 3, "unlock tables"
    yield from ending((1, 2), waiting, [])
    yield 0, "binlog"


def events_in(files):
    """Of each event where it ends, its type, and the CRC-32 of what is the same on every server: not the numbers of
    tables, connections and Xids."""
    events = []
    for data in files:
        at = 4
        while at < len(data):
            kind, size = struct.unpack_from("<4xB4xI", data, at)
            body = data[at + 19:at + size - 4]
            if kind == 2:
                body = body[13 + struct.unpack_from("<H", body, 11)[0]:]
            body = body[6:] if kind in (19, 23, 24, 25) else body[56:] if kind == 15 else b"" if kind == 16 else body
            at += size
            events.append(f"{at}:{kind}:{zlib.crc32(body):x}")
    return " ".join(events)
