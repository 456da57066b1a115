"""PostgreSQL's protocol against a served platform. test_frameworks.py has the other drivers."""

import concurrent.futures
import pathlib
from collections.abc import Callable

import psycopg2
import pytest
from postgres_wire import TRANSCRIPT, Client, encode, frame, frames, show

import logquake


@pytest.fixture
def platform(serve: Callable[..., logquake.Platform]) -> logquake.Platform:
    return serve(TRANSCRIPT.with_name("platform.toml"))


def connect(platform: logquake.Platform) -> Client:
    client = Client(platform.database["port"])
    assert client.log_in("app", platform.database["password"], "shop")[-1] == ("Z", b"I")
    return client


def test_answers_equal_the_real_server(platform: logquake.Platform) -> None:
    """PG-WIRE-2, PG-WIRE-3, PG-WIRE-5"""
    assert connect(platform).replay(TRANSCRIPT.read_text()) == TRANSCRIPT.read_text()


def test_bad_logins_get_one_error(platform: logquake.Platform) -> None:
    """PG-WIRE-1"""
    port, password = platform.database["port"], platform.database["password"]
    assert show(Client(port).log_in("app", "wrong", "shop")[-1:]) == "E FATAL 28P01"
    assert show(Client(port).log_in("app", password, "none")[-1:]) == "E FATAL 3D000"
    for request, sqlstate in [
        (b"GET / HTTP/1.1\r\n\r\n", "08P01"),
        (frame("", 2 << 16), "0A000"),
        (frame("", 3 << 16, ""), "28000"),
        (frame("", 3 << 16, "user", b"app"), "08P01"),
        (frame("", 3 << 16, "user", "app", "replication", "true", ""), "0A000"),
        (frame("", 3 << 16, "user", "app", "") + frame("Q", "SELECT 1"), "08P01"),
    ]:
        assert show(Client(port).ask(request)[-1:]) == f"E FATAL {sqlstate}", request
    assert (
        show(Client(port).ask(frame("", 3 << 16 | 2, "user", "app", ""), until="R"))
        == "v 0003000000000000 | R 00000003"
    )


def test_a_broken_frame_ends_only_its_transaction(platform: logquake.Platform) -> None:
    other = connect(platform)
    other.ask(frame("Q", "CREATE TABLE t (id int PRIMARY KEY)"))
    for request in [
        frame("?"),
        b"Q" + encode(3),
        b"Q" + encode(17 << 20),
        frames("Q 'COPY t FROM STDIN' | Q 'COMMIT'"),
    ]:
        client = connect(platform)
        client.ask(frame("Q", "BEGIN; INSERT INTO t VALUES (1)"))
        assert show(client.ask(request)[-1:]) == "E FATAL 08P01"
    assert show(other.ask(frame("Q", "INSERT INTO t VALUES (1)"))) == "C INSERT 0 1 | Z I"


def test_prepared_statements_have_a_limit(platform: logquake.Platform) -> None:
    client = connect(platform)
    answers = client.ask(b"".join(frame("P", str(n), "", []) for n in range(16_400)) + frame("S"))
    assert show(answers[16_383:]) == "1 | E ERROR 0A000 | Z I"
    assert show(client.ask(frames("C 'S0' | P 'next', '', [] | S"))) == "3 | 1 | Z I"


def test_psycopg2_cancels_and_survives_a_crash(platform: logquake.Platform) -> None:
    database = psycopg2.connect(platform.database_url, options="-c lock_timeout=7s")
    cursor = database.cursor()
    cursor.execute("CREATE TABLE t (note text); INSERT INTO t VALUES (current_setting(%s))", ["lock_timeout"])
    database.commit()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        sleep = pool.submit(cursor.execute, "SELECT pg_sleep(60)")
        while concurrent.futures.wait([sleep], timeout=0.2).not_done:
            database.cancel()
    assert isinstance(sleep.exception(), psycopg2.errors.QueryCanceled)
    database.rollback()

    cursor.execute("INSERT INTO t VALUES ('uncommitted')")
    platform.ctl("kill database-1")
    with pytest.raises(psycopg2.OperationalError):
        database.commit()
    platform.ctl("heal")
    platform.ctl("wait health of database-1 = ok")
    assert "| D [b'7s'] | C SELECT 1 |" in show(connect(platform).ask(frame("Q", "SELECT note FROM t")))


def test_the_primary_port_follows_a_failover(serve: Callable[..., logquake.Platform], tmp_path: pathlib.Path) -> None:
    standby = 'replica = [{ of = "database-1", server = "standby" }]\n'
    (tmp_path / "pair.toml").write_text(TRANSCRIPT.with_name("platform.toml").read_text() + standby)
    platform = serve(tmp_path / "pair.toml", speed="20x")
    assert platform.addresses["machines"]["standby"]["database"] == "shop"

    platform.ctl("invoke failover standby")
    platform.ctl("sleep 5s")

    assert show(connect(platform).ask(frame("Q", "CREATE TABLE t (id int)"))) == "C CREATE TABLE | Z I"
