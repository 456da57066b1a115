"""The verdict of a served session says what happened to the data of real clients."""
import json
import pathlib
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator

import pytest

import logquake

Start = Callable[..., logquake.Platform]


@pytest.fixture
def start(tmp_path: pathlib.Path) -> Iterator[Start]:
    """Starts a platform that may fail."""
    started: list[logquake.Platform] = []

    def one(**options: object) -> logquake.Platform:
        started.append(logquake.start(out=tmp_path / "session", **options))
        return started[-1]

    yield one
    for platform in started:
        platform.end()


def kcat(platform: logquake.Platform, *words: str, given: str = "") -> str:
    command = ["kcat", "-b", platform.addresses["kafka"], *words]
    return subprocess.run(command, input=given, capture_output=True, text=True, timeout=120, check=True).stdout


def sql(platform: logquake.Platform, text: str) -> int:
    at = platform.addresses
    host, port = at["database"].split(":")
    command = ["mariadb", "-h", host, "-P", port, "-u", at["database_user"], "-p" + at["database_password"], at["database_name"], "-e", text]
    return subprocess.run(command, capture_output=True, timeout=120, check=False).returncode


def post(platform: logquake.Platform, name: str, config: dict[str, str]) -> None:
    at = platform.addresses
    login = {"connection.url": "jdbc:mysql://localhost:3306/" + at["database_name"],
             "connection.user": at["database_user"], "connection.password": at["database_password"]}
    body = json.dumps({"name": name, "config": {**login, **config}}).encode()
    request = urllib.request.Request(at["connect"] + "/connectors", body, {"Content-Type": "application/json"})
    for attempts_left in reversed(range(100)):
        try:
            return urllib.request.urlopen(request).close()
        except urllib.error.HTTPError as error:
            if error.code != 409 or not attempts_left:  # The worker answers 409 while it rebalances.
                raise
            time.sleep(0.1)


@pytest.mark.parametrize(("rows", "verdict", "said"), [
    ("(1), (2), (3)", "passed", ""),
    ("(1), (3)", "violated", '1 of 3 acknowledged records of topic orders never reached table mydb.orders; for example "2"'),
    ("(1), (2), (2), (3)", "violated", "reached table mydb.orders more than once")])
def test_leads_to(start: Start, rows: str, verdict: str, said: str) -> None:
    platform = start()
    platform.leads_to("orders", "mydb.orders", match="value:id", times="once")
    kcat(platform, "-P", "-t", "orders", given="1\n2\n3\n")
    assert sql(platform, f"create table orders (id int); insert into orders values {rows}") == 0
    ended = platform.end()
    assert (ended.name, said in ended.why) == (verdict, True), str(ended)


def test_compares_connectors_that_are_posted_to_one_broker(start: Start) -> None:
    platform = start(settings={"cluster.brokers": 1})
    assert sql(platform, "create table items (id int primary key, owner int not null); insert into items values (1, 7), (2, 7), (3, 7)") == 0
    post(platform, "source", {"connector.class": "io.confluent.connect.jdbc.JdbcSourceConnector", "table.whitelist": "items",
                              "mode": "incrementing", "incrementing.column.name": "id", "topic.prefix": "db_"})
    post(platform, "sink", {"connector.class": "io.confluent.connect.jdbc.JdbcSinkConnector", "topics": "db_items", "auto.create": "true",
                            "insert.mode": "upsert", "pk.mode": "record_value", "pk.fields": "owner"})
    assert any('"db_items"' in kcat(platform, "-L") or time.sleep(0.1) for _ in range(600)), "the source creates no topic"
    assert len(kcat(platform, "-G", "readers", "-o", "beginning", "-c", "3", "db_items").splitlines()) == 3
    ended = platform.end()
    assert ended.name == "violated" and "2 of 3 rows from table mydb.items to table mydb.db_items are lost (pk.fields=owner)" in ended.why


def test_lists_what_clients_were_refused(start: Start) -> None:
    platform = start()
    assert sql(platform, "create table t (id int)") == 0
    assert sql(platform, "create procedure p() select 1") != 0
    assert any("procedure" in refusal.lower() for refusal in platform.end().report["refusals"])


def test_does_not_pass_a_ban_without_data(start: Start) -> None:
    platform = start(forbid="loss")
    kcat(platform, "-L")
    ended = platform.end()
    assert (ended.name, "had nothing to check" in ended.why) == ("unknown", True), str(ended)
