"""A job queue on asyncpg, which uses the binary formats: with_asyncpg.py URL. Fails at the first wrong result."""

import asyncio
import contextlib
import datetime
import decimal
import sys
import uuid

import asyncpg

SCHEMA = """CREATE TYPE job_state AS ENUM ('waiting', 'done');
CREATE TABLE jobs (id int PRIMARY KEY, token uuid, cost numeric(10, 2), details jsonb, due timestamptz,
                   retry interval, history job_state[], state job_state DEFAULT 'waiting')"""
JOB = (
    1,
    uuid.UUID(int=7),
    decimal.Decimal("-0.05"),
    '{"n": 1}',
    datetime.datetime(1999, 1, 2, tzinfo=datetime.UTC),
    datetime.timedelta(days=1, seconds=2),
    ["waiting", None],
    "done",
)


async def main() -> None:
    async with asyncpg.create_pool(sys.argv[1], min_size=1) as pool, pool.acquire() as db:
        await db.execute(SCHEMA)
        await db.execute("INSERT INTO jobs VALUES ($1, $2, $3, $4, $5, $6, $7, $8)", *JOB)
        by_id = "SELECT * FROM jobs WHERE id = ANY($1) LIMIT $2"
        assert tuple(await db.fetchrow(by_id, [1, 2], 5)) == JOB
        await db.execute("ALTER TABLE jobs ADD note text")
        assert tuple(await db.fetchrow(by_id, [1, 2], 5)) == (*JOB, None)
        with contextlib.suppress(asyncpg.UniqueViolationError):
            await db.executemany("INSERT INTO jobs (id) VALUES ($1)", [[9], [1]])
        assert await db.copy_records_to_table("jobs", records=[[2], [3], [4]], columns=["id"]) == "COPY 3"
        with contextlib.suppress(asyncio.TimeoutError):
            await db.execute("DELETE FROM jobs; SELECT pg_sleep(3600)", timeout=0.5)
        async with db.transaction():
            waiting = db.cursor("SELECT id FROM jobs WHERE state = $1 ORDER BY id", "waiting", prefetch=2)
            assert [row["id"] async for row in waiting] == [2, 3, 4]
    print("all results are right")


if __name__ == "__main__":
    asyncio.run(main())
