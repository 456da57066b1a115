"""Common designs get the right verdict: dead letters, filters, Avro, HTTP calls, spools and changelogs."""
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from conftest import Cli

APP = Path(__file__).with_name("design_app.py")
CLUSTER = """
length = "10s"
topic = [{ name = "in" }, { name = "out" }, { name = "in.DLT" }, { name = "prices" }]
[cluster]
properties = '''
default.replication.factor=3
min.insync.replicas=2
offsets.topic.num.partitions=1
group.initial.rebalance.delay.ms=0
'''
"""
ORDERS = """[[workload]]\ntype = "produce"\ntopic = "in"\nevery = "500ms"\nvalues = ['{"id": {n}}']\n"""
AVRO_ORDERS = ORDERS.replace("{n}}", '{n}, "item": "tea"}') + """avro_schema = '''
{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"},
  {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["NEW", "PAID"]}, "default": "PAID"},
  {"name": "item", "type": ["null", "string"]}]}'''
"""
PRICES = '[[workload]]\ntype = "produce"\ntopic = "prices"\nevery = "1s"\n'
DATABASE = '[[database]]\nname = "shop"\nuser = "app"\npassword = ""\nsql = "CREATE TABLE items (id INT PRIMARY KEY)"\n'
STUB = '[[stub]]\nname = "payments"\n'
REQUESTS = """[[workload]]\ntype = "http"\nto = "app:8080"\nmethod = "POST"\nevery = "500ms"\nbody = '{"id": {n}}'\n"""
AIMED = "[faults]\n"


def program(words: str, more: str = "", name: str = "app") -> str:
    return f'[[program]]\nname = "{name}"\ncommand = {json.dumps(["python3", str(APP), *words.split()])}\n{more}\n'


def leads_to(to: Any = "out", match: Any = "value.id:value.order", **more: Any) -> str:
    keys = {"checker": "leads-to", "from": "in", "to": to, "match": match} | more
    return "[[expect]]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in keys.items())


def invoke(action: str, argument: str) -> str:
    return f'[[fault]]\nat = "5s"\ninvoke = {{ action = "{action}", argument = "{argument}" }}\n'


FAILED_SEND = invoke("fail-requests", "Produce error=UNKNOWN_SERVER_ERROR client=app-1")
LOST_RESPONSE = invoke("fail-http", "payments drop=connection")
KILL = '[[fault]]\non = { fact = "traffic.commit-acknowledged", occurrence = 11 }\nprocess_crash = { node = "app-1" }\n'
SILENT_JOB = program("send_to_misspelt_topic", name="job")
OUTPUT = '[[expect]]\nchecker = "output"\n'
CHARGES = leads_to("http=payments")
OUTBOX = (DATABASE.replace("items (id INT PRIMARY KEY", "outbox (id INT PRIMARY KEY, sent INT")
          + '[[fault]]\nat = "6s"\nprocess_crash = { node = "app-1" }\n')


@dataclass
class Case:
    scenario: str
    verdict: str = "passed"  # a run that passes has no finding either
    says: str = ""
    orders: str = ORDERS
    within: int = 60  # simulated seconds of a run that passes


QUICK = {
    "dead letters": Case(program("bill dead-letter") + FAILED_SEND + leads_to(["out", "in.DLT"], times="once"),
                         says="topic out (15) and topic in.DLT (5)"),
    "a loss beside dead letters": Case(program("bill drop-7") + leads_to(["out", "in.DLT"]), "violated", '\\"7\\"'),
    "filter": Case(program("bill large-only") + leads_to(where="value.id > 4"), says='"removed": 4'),
    "avro": Case(program("avro") + leads_to(times="once", where="value.state = PAID"), orders=AVRO_ORDERS),
    "a loss in avro": Case(program("avro drop-7") + leads_to(), "violated", '\\"7\\"', AVRO_ORDERS),
    "unreadable output": Case(program("bill binary") + leads_to(), "unknown", "neither JSON nor Avro"),
    "a retried call": Case(program("charge") + STUB + invoke("fail-http", "payments status=503 count=3")
                           + leads_to("http=payments", times="once")),
    "an ignored status": Case(program("charge swallow") + STUB + invoke("fail-http", "payments status=503") + CHARGES,
                              "violated", "payments answered their request with HTTP 503, and program app committed"),
    "a call to a program": Case(program("charge") + program("payments", name="payments") + CHARGES),
    "an ignored send": Case(program("bill swallow") + FAILED_SEND + leads_to(), "violated", "program.ignored-error"),
    "spool": Case(program("spool 2") + KILL + leads_to()),
    "an ignored INSERT before a kill": Case(
        program("store swallow") + DATABASE + KILL + leads_to("shop.items", "value.id:id")
        + '[[fault]]\nat = "3s"\nrefuse = { from = "app-1", to = "database-1", for = "4s" }\n',
        "violated", "program.skipped-record"),
    "a rejected request beside a consumer": Case(program("gateway and-bill") + FAILED_SEND, orders=REQUESTS),
    "a loss behind a killed gateway": Case(
        program("gateway") + program("bill drop-7", name="worker") + leads_to(**{"from": "http=app"})
        + '[[fault]]\nat = "6s"\nprocess_crash = { node = "app-1" }\n', "violated", "program worker reads it", REQUESTS),
    "a restart at the end of the log": Case(
        program("buffer_from_latest") + leads_to() + '[[fault]]\nat = "8s"\nprocess_crash = { node = "app-1" }\n',
        "violated", "neither committed their offsets nor read them again"),
    "a commit past what an earlier process had fetched": Case(
        program("buffer_from_latest 20") + leads_to() + '[[fault]]\nat = "2s"\nprocess_crash = { node = "app-1" }\n'
        + '[[fault]]\nat = "3s"\nrestart = { node = "app-1" }\n', "violated", "its next process skipped them"),
    "an outbox row that is marked but not sent, after a kill": Case(
        program("outbox drop-7") + OUTBOX + leads_to(**{"from": "http=app"}), "violated",
        "the rows stored for them were updated, and nothing was written", REQUESTS),
    "an admin job beside a service": Case(program("bill") + program("create_topic", name="job") + leads_to()),
    "a job that never sends, beside a service": Case(
        program("bill") + SILENT_JOB + leads_to(), "unknown", "program job read and wrote no record"),
    "changelog": Case(program("restore out") + leads_to()),
    "a late batch": Case(program("spool 120") + leads_to(within="5m"), within=150),
}
FURTHER = {
    "an outbox": Case(program("outbox") + OUTBOX + leads_to(**{"from": "http=app"}), orders=REQUESTS),
    "a row that is marked but not sent, after a kill": Case(
        program("outbox drop-7") + OUTBOX + leads_to(match="id:value.order", **{"from": "shop.outbox"}), "violated",
        "they were updated, and nothing was written", REQUESTS),
    "an admin job alone": Case(program("create_topic"), "unknown", "to test an admin job", ""),
    "an admin job's output": Case(program("create_topic") + OUTPUT + 'sometimes = "made"\n', orders=""),
    "a migration beside a service": Case(program("bill") + program("create_table", name="job") + DATABASE + leads_to()),
    "an admin job with a copy that hangs": Case(
        program("bill") + program("create_topic_or_hang", "copies = 2", "job") + leads_to(),
        "unknown", "program job read and wrote no record"),
    "a job that changes nothing": Case(program("bill") + program("list_groups", name="job") + leads_to(),
                                       "unknown", "to test an admin job"),
    "a job's own output": Case(program("bill") + SILENT_JOB + OUTPUT + 'program = "job"\nsometimes = "done"\n'),
    "another program's output": Case(
        program("create_topic") + SILENT_JOB + OUTPUT + 'program = "app"\nsometimes = "made"\n',
        "unknown", "program job read and wrote no record", ""),
    "any program's output": Case(program("create_topic") + SILENT_JOB + OUTPUT + 'sometimes = "made"\n',
                                 "unknown", "program job read and wrote no record", ""),
    "a match for each target": Case(program("bill dead-letter")
                                    + leads_to(["out", "in.DLT"], ["value.id:value.order", "value.id"])),
    "dead letters without leads-to": Case(program("bill dead-letter") + FAILED_SEND),
    "only dead letters": Case(program("bill all-dead") + leads_to(["out", "in.DLT"]), "unknown", "its first target"),
    "an output of a filtered input": Case(program("bill") + leads_to(where="value.id > 4"), "violated",
                                          "its input does not have value.id > 4"),
    "a misspelt match": Case(program("bill") + leads_to(match="value.id:value.id"), "unknown", "correct `match`"),
    "headers": Case(program("bill binary") + leads_to(match="header.id", times="once"),
                    orders=ORDERS + 'headers = { id = "order-{n}" }\n'),
    "path and query": Case(program("charge") + STUB + leads_to("http=payments", "value.id:path.2")
                           + leads_to("http=payments", "value.id:query.order", output_where="method = POST")),
    "a stub on localhost": Case(program("charge", 'env = { URL = "http://localhost:7000" }') + STUB + "port = 7000\n"
                                + CHARGES),
    "a route": Case(program("charge swallow") + STUB + 'route = [{ path = "/charges/7", status = 402 }]\n' + CHARGES,
                    "violated", "1 of 20"),
    "a repeated call": Case(program("charge") + STUB + LOST_RESPONSE + leads_to("http=payments", times="once"),
                            "violated", "its response was lost"),
    "an idempotency key": Case(program("charge") + STUB + 'idempotency_key = "Idempotency-Key"\n' + LOST_RESPONSE
                               + leads_to("http=payments", times="once")),
    "a failure that nothing hits": Case(program("charge") + STUB + invoke("fail-http", "payments status=500 path=/x"),
                                        "unknown", "no request matched it"),
    "a table that is read once": Case(program("restore prices") + PRICES + leads_to()),
    "a failed last commit": Case(program("bill") + invoke(
        "fail-requests", "OffsetCommit error=UNKNOWN_SERVER_ERROR count=all"), orders=ORDERS + "count = 15\n"),
    "a settle below within": Case(program("spool 120") + leads_to(within="5m"), "unknown", "raise `settle`"),
}


def write(folder: Path, scenario: str) -> None:
    (folder / "case.toml").write_text(CLUSTER + scenario)


@pytest.mark.parametrize("name", [*QUICK, *(pytest.param(name, marks=pytest.mark.release) for name in FURTHER)])
def test_verdict(cli: Cli, tmp_path: Path, name: str) -> None:
    case = (QUICK | FURTHER)[name]
    write(tmp_path, case.orders + case.scenario)
    settle = ["--set", "settle=30s"] if "settle" in case.says else []

    run = cli("run", "case.toml", "--allow-programs", "--format", "json", *settle)

    report = json.loads(run.stdout or "{}")
    assert report.get("verdict") == case.verdict, report.get("headline", run.stderr)
    assert case.says in run.stdout
    if case.verdict == "passed":
        assert report["anomalies"] == []
        assert report["simulated_ns"] < case.within * 10**9


def test_a_spool_looks_like_an_early_commit_without_leads_to(cli: Cli, tmp_path: Path) -> None:
    write(tmp_path, ORDERS + program("spool 2") + KILL)

    assert "--allow program.early-commit:topic=in" in " ".join(cli("run", "case.toml", "--allow-programs", code=1).stdout.split())
    cli("run", "case.toml", "--allow-programs", "--allow", "program.early-commit:topic=in", code=0)


def test_a_retry_with_a_new_timestamp_is_a_duplicate(cli: Cli, tmp_path: Path) -> None:
    write(tmp_path, ORDERS + program("resend") + invoke("fail-requests", "Produce drop=connection client=app-1"))

    report = json.loads(cli("run", "case.toml", "--allow-programs", "--format", "json", code=0).stdout)

    [flow] = [flow for flow in report["flows"] if flow["to"] == "topic out"]
    assert (flow["delivered"], flow["duplicated"]) == (19, 1)
    assert flow["causes"][0]["allowed_by"] == "enable.idempotence=false"


@pytest.mark.parametrize("kind, code", [("BASE TABLE", 0), ("SYSTEM VIEW", 2)])
def test_debezium_may_list_the_base_tables_of_information_schema(cli: Cli, tmp_path: Path, kind: str, code: int) -> None:
    statement = f"SHOW FULL TABLES IN information_schema WHERE Table_Type = '{kind}'"
    workload = f'[[workload]]\ntype = "sql"\ndatabase = "shop"\nstatements = ["{statement}"]\n'
    (tmp_path / "case.toml").write_text('length = "1s"\n' + DATABASE + workload)

    cli("run", "case.toml", code=code)


WRITERS = {
    "bill": leads_to(),
    "store": DATABASE + leads_to("shop.items", "value.id:id"),
    "charge": STUB + CHARGES,
    "charge a program": program("payments", name="payments") + CHARGES,
}


@pytest.mark.parametrize("name", ["bill", *(pytest.param(name, marks=pytest.mark.release) for name in list(WRITERS)[1:])])
def test_default_faults_find_an_ignored_error(cli: Cli, tmp_path: Path, name: str) -> None:
    write(tmp_path, ORDERS + program(name.split()[0] + " swallow") + WRITERS[name] + AIMED)
    hunt = ["hunt", "case.toml", "--allow-programs", "--seeds", "1..10", "--until-fail", "--jobs", "1"]

    found = cli(*hunt, code=1).stdout
    assert "never reached" in found and "allowed by this configuration:\n    S-PRG" not in found
    cli(*hunt, "--set", "program.0.command.3=correct", code=0)


def test_a_stored_run_keeps_its_faults(cli: Cli, tmp_path: Path) -> None:
    write(tmp_path, ORDERS + program("bill") + leads_to() + AIMED + 'intensity = "1/1"\n')
    cli("run", "case.toml", "--allow-programs", "--set", "faults.errors=false", "--out", "old", code=0)
    assert "fail-requests Produce" in cli("check", "case.toml", "--seed", "1", code=0).stdout

    # As a release without the key stored it.
    stored = tmp_path / "old/scenario.toml"
    stored.write_text(stored.read_text().replace("errors = false\n", ""))

    replayed = json.loads(cli("replay", "old", "--format", "json", code=0).stdout)
    assert replayed["fingerprint"] == json.loads((tmp_path / "old/result.json").read_text())["fingerprint"]


@pytest.mark.parametrize("mode, order", [("correct", "after-write"), ("commit-first", "before-write")])
def test_the_verdict_lists_what_the_wire_showed(cli: Cli, tmp_path: Path, mode: str, order: str) -> None:
    write(tmp_path, ORDERS + program(f"bill {mode}") + leads_to())

    text = cli("run", "case.toml", "--allow-programs", "--full", "--out", "run", code=0).stdout

    assert "app sends to out with acks=all, enable.idempotence=true" in text
    [seen] = json.loads((tmp_path / "run/result.json").read_text())["programs"]
    [consumer] = seen["consumers"]
    assert (consumer["group"], consumer["topics"], consumer["session_timeout_ms"]) == ("app", ["in"], 6000)
    assert consumer["commit_order"] == order
    assert "Seen on the wire" in cli("report", "run", "--full").stdout


@pytest.mark.release
@pytest.mark.parametrize("mode, fault, advice", [("commit-first", KILL, "Commit an offset only after"),
                                                 ("swallow", FAILED_SEND, "Check the result of every send")])
def test_advise_names_the_change_in_the_code(cli: Cli, tmp_path: Path, mode: str, fault: str, advice: str) -> None:
    write(tmp_path, ORDERS + program(f"bill {mode}") + leads_to() + fault)

    text = " ".join(cli("advise", "case.toml", "--allow-programs", "--seeds", "1..4", "--jobs", "1").stdout.split())

    assert "Change your code" in text and advice in text
    assert "no further setting" not in text


def test_a_fix_beside_a_program_gets_the_harder_test(cli: Cli, tmp_path: Path) -> None:
    (tmp_path / "case.toml").write_text("""length = "30s"
program = [{ name = "app", command = ["kcat", "-C", "-b", "localhost:9092", "-t", "orders"] }]
topic = [{ name = "orders" }]
workload = [{ type = "produce", topic = "orders", properties = "acks=1" }]
fault = [{ at = "3s", split = { side = ["leader-of:orders-0", "producer-1"], for = "25s" } }]
cluster = { brokers = 3, properties = "default.replication.factor=3" }
""")

    text = " ".join(cli("advise", "case.toml", "--allow-programs", "--seeds", "1..2", "--jobs", "1", "--full").stdout.split())

    assert "acks=all" in text and "ten times" in text
    assert "was not tested under longer faults" not in text


@pytest.mark.parametrize("scenario, error", [
    (leads_to("http=paymnets") + STUB, 'did you mean "payments"'),
    (leads_to(["out", "in.DLT"], ["value.id"]), "one for each of the 2"),
    (leads_to(["out", "in.DLT"], ["value.id:value.order", "key:key"]), "before every colon"),
    (leads_to(["out", "out"]), "different from"),
    (leads_to([]), "expected a topic"),
    (leads_to(where="value.id"), "expected a condition"),
    (leads_to(where="id > 4"), '"in" is a topic'),
    (leads_to(where="value.a = 1 and value.b = 2"), "as a list"),
    (STUB + invoke("fail-http", "payments status=200"), "from 400 to 599"),
    (STUB + invoke("fail-http", "app status=500"), "no [[stub]] is called"),
    (STUB.replace("payments", "app"), "already named"),
    (STUB + "port = 9092\n", "broker-1 already"),
    (AVRO_ORDERS.replace('"tea"', "5"), "value.item: no branch of the union fits 5"),
    (AVRO_ORDERS.replace('"id": {n}, ', ""), "value.id is missing"),
])
def test_bad_input(cli: Cli, tmp_path: Path, scenario: str, error: str) -> None:
    write(tmp_path, ORDERS + program("bill") + scenario)

    checked = cli("check", "case.toml")

    assert checked.returncode != 0 and error in checked.stderr
