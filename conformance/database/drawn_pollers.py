"""Workers that poll an outbox with SKIP LOCKED or NOWAIT, and try named locks. Nobody waits."""
import random
from collections.abc import Generator


def pollers(draw: random.Random) -> Generator[tuple[int, str], object, None]:
    yield 0, "create table outbox (id int primary key, due int, key (due))"
    rows = enumerate(draw.sample(range(100), 12), start=1)
    yield 0, "insert into outbox values " + ", ".join(map(str, rows))
    order = draw.choice(["id", "due"])
    level = draw.choice(["read committed", "repeatable read"])
    for session in range(3):
        yield session, f"set session transaction isolation level {level}"
        yield session, "set autocommit = 0"
    for _ in range(20):
        poll = f"select id from outbox order by {order} limit {draw.randint(1, 3)} for update"
        first, second = draw.sample(range(1, 13), 2)
        yield draw.randrange(3), draw.choice([
            f"{poll} skip locked",
            f"{poll} skip locked",
            f"{poll} nowait",
            f"select id from outbox where id in ({first}, {second}) for update skip locked" if order == "id" else "rollback",
            "commit",
            "select get_lock('leader', 0)",
            "select release_lock('leader')"])
    for session in range(3):
        yield session, "select release_all_locks()"
