"""Services as they are shipped: entrypoint scripts, worker processes and local databases."""
from __future__ import annotations

import json
import os
import subprocess
import sys
import textwrap
from pathlib import Path
from typing import Any

import pytest
from conftest import Cli

SCENARIO = """
length = "10s"
topic = [{{ name = "orders" }}, {{ name = "invoices" }}]
[cluster]
properties = '''
default.replication.factor=3
min.insync.replicas=2
offsets.topic.num.partitions=1
group.initial.rebalance.delay.ms=0
'''
[[program]]
name = "app"
command = {command}
"""
FROM_TOPIC = """
[[workload]]
type = "produce"
topic = "orders"
every = "500ms"
values = ['{"id": {n}}']
[[expect]]
checker = "leads-to"
from = "orders"
to = "invoices"
match = "value.id:value.id"
times = "at-least-once"
"""
FROM_HTTP = """
[[workload]]
type = "http"
to = "app:8000"
method = "POST"
body = '{"id": {n}}'
every = "500ms"
[[expect]]
checker = "leads-to"
from = "http=app"
to = "invoices"
match = "value.id:value.id"
times = "at-least-once"
"""
CLIENTS = """
import functools, confluent_kafka as kafka
@functools.cache
def producer():
    return kafka.Producer({"bootstrap.servers": "kafka:9092"})
def send(value):
    errors = []
    producer().produce("invoices", value, on_delivery=lambda error, _: errors.append(error))
    producer().flush()
    assert errors[0] is None
def polls():
    consumer = kafka.Consumer({"bootstrap.servers": "kafka:9092", "group.id": "app", "auto.offset.reset": "earliest",
                               "enable.auto.commit": False, "session.timeout.ms": 6000, "heartbeat.interval.ms": 2000})
    consumer.subscribe(["orders"])
    while True:
        message = consumer.poll(0.5)
        if message is None or message.error():
            yield None, None
        else:
            yield message.value(), lambda: consumer.commit(message, asynchronous=False)
"""
FILES = {
    "clients.py": CLIENTS,
    "entrypoint.sh": """\
        #!/bin/sh
        set -e
        cd "$(dirname "$0")"
        mkdir logs
        touch logs/app.log
        tail -F logs/app.log &
        python3 pool.py >>logs/app.log 2>&1
        """,
    "pool.py": """
        import multiprocessing, os
        from clients import polls, send
        if __name__ == "__main__":
            with multiprocessing.get_context(os.environ.get("START", "fork")).Pool(2) as pool:
                for value, commit in polls():
                    if value:
                        pool.apply(send, [value])
                        commit()
                        print("billed")
        """,
    "web.py": """
        from clients import send
        def wsgi(request, respond):
            send(request["wsgi.input"].read())
            respond("201 Created", [("Content-Length", "0")])
            return []
        async def asgi(scope, receive, reply):
            if scope["type"] == "http":
                send((await receive())["body"])
                await reply({"type": "http.response.start", "status": 201, "headers": [(b"content-length", b"0")]})
                await reply({"type": "http.response.body"})
        """,
    "package.json": '{"scripts": {"start": "python3 pool.py"}}',
    "inbox.py": """
        import os, sqlite3, sys, time
        from clients import polls, send
        os.makedirs("state", exist_ok=True)
        db = sqlite3.connect("state/inbox.db", isolation_level=None)
        db.execute("PRAGMA journal_mode=" + sys.argv[2])
        db.execute("CREATE TABLE IF NOT EXISTS inbox (value)")
        db.execute("PRAGMA synchronous=" + sys.argv[1])
        due = time.monotonic() + 5
        for value, commit in polls():
            if value:
                db.execute("INSERT INTO inbox VALUES (?)", [value])
                commit()
            if time.monotonic() > due:
                for row, stored in db.execute("SELECT rowid, value FROM inbox").fetchall():
                    send(stored)
                    db.execute("DELETE FROM inbox WHERE rowid = ?", [row])
        """,
}


def write_project(folder: Path, command: list[str], more: str) -> None:
    for name, text in FILES.items():
        (folder / name).write_text(textwrap.dedent(text))
        (folder / name).chmod(0o755)
    (folder / "s.toml").write_text(SCENARIO.format(command=json.dumps(command)) + more)


def result_of(cli: Cli, command: str, *options: object) -> dict[str, Any]:
    done = cli(command, "s.toml", "--allow-programs", "--format", "json", "--page", "small", *options)
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def fault_and_restart(fault: str) -> str:
    return f"""
[[fault]]
number = 0
on = {{ fact = "traffic.commit-acknowledged", where = {{ program = "app" }}, occurrence = 6 }}
{fault}
[[fault]]
after = {{ step = 0, delay = "1s" }}
restart = {{ node = "app-1" }}
"""


CRASH = fault_and_restart('process_crash = { node = "app-1" }')
POWER_LOSS = fault_and_restart('power_loss = { node = "app-1", fate = "lost" }')
VOLUME = 'volumes = ["state"]'


@pytest.mark.parametrize(("command", "more"), [
    (["./entrypoint.sh"], FROM_TOPIC + CRASH + '[[expect]]\nchecker = "output"\nsometimes = "^billed"'),
    (["python3", "pool.py"], 'env = { START = "spawn" }' + FROM_TOPIC),
    (["python3", "pool.py"], 'env = { START = "forkserver" }' + FROM_TOPIC),
    pytest.param(["npm", "start"], FROM_TOPIC, marks=pytest.mark.release),
    pytest.param(["gunicorn", "--workers=2", "--bind=[::]:8000", "web:wsgi"], FROM_HTTP, marks=pytest.mark.release),
    pytest.param(["uvicorn", "--workers=2", "--host=0.0.0.0", "web:asgi"], FROM_HTTP, marks=pytest.mark.release),
], ids=["entrypoint", "spawn", "forkserver", "npm", "gunicorn", "uvicorn"])
def test_runs_unmodified(cli: Cli, tmp_path: Path, command: list[str], more: str) -> None:
    write_project(tmp_path, command, more)

    run = result_of(cli, "run")

    assert run["verdict"] == "passed", run["headline"]
    assert run["flows"][0]["delivered"] >= 15
    assert not (tmp_path / "logs").exists()


@pytest.mark.parametrize(("synchronous", "journal", "volume", "fault", "reason"), [
    ("OFF", "WAL", VOLUME, POWER_LOSS, "inbox.db"),
    ("OFF", "DELETE", VOLUME, POWER_LOSS, "inbox.db"),
    ("FULL", "WAL", VOLUME, POWER_LOSS, None),
    ("FULL", "TRUNCATE", VOLUME, POWER_LOSS, None),
    ("OFF", "WAL", VOLUME, CRASH, None),
    ("FULL", "WAL", "", CRASH, "volumes"),
], ids=["off-wal", "off-rollback", "full-wal", "full-rollback", "off-crash", "no-volume"])
def test_sqlite_inbox(cli: Cli, tmp_path: Path, synchronous: str, journal: str, volume: str, fault: str,
                      reason: str | None) -> None:
    write_project(tmp_path, ["python3", "inbox.py", synchronous, journal], volume + FROM_TOPIC + fault)

    run = result_of(cli, "run")

    assert run["verdict"] == ("violated" if reason else "passed"), run["headline"]
    assert not reason or reason in run["violations"][0]["message"]


@pytest.mark.parametrize(("fault", "error"), [
    ('disk_full = { node = "app-1", for = "2s" }', "database or disk is full"),
    ('fail_sync = { node = "app-1", path = "*-wal" }', "disk I/O error"),
], ids=["disk_full", "fail_sync"])
def test_disk_faults_reach_the_program(cli: Cli, tmp_path: Path, fault: str, error: str) -> None:
    more = f'[[fault]]\nat = "3s"\n{fault}\n[[expect]]\nchecker = "output"\nsometimes = "{error}"'
    write_project(tmp_path, ["python3", "inbox.py", "FULL", "WAL"], VOLUME + FROM_TOPIC + more)

    run = result_of(cli, "run")

    assert run["verdict"] == "passed", run["headline"]


@pytest.mark.parametrize("seeds", [3, pytest.param(50, marks=pytest.mark.release)])
def test_child_processes_repeat_on_a_busy_machine(cli: Cli, tmp_path: Path, seeds: int) -> None:
    write_project(tmp_path, ["./entrypoint.sh"], FROM_TOPIC + '[faults]\nmix = "aimed"')
    options = ["--seeds", f"1..{seeds}", "--no-run-pages", "--out"]
    quiet = result_of(cli, "hunt", "--jobs", 1, *options, "store/quiet")
    spinners = [subprocess.Popen([sys.executable, "-c", "while True: pass"]) for _ in os.sched_getaffinity(0)]
    try:
        busy = result_of(cli, "hunt", *options, "store/busy")
    finally:
        for spinner in spinners:
            spinner.kill()
            spinner.wait()

    assert quiet["passed"] == seeds, quiet["failures"]
    assert busy["fingerprint"] == quiet["fingerprint"]
