"""`logquake test` retries, races and fails over, and names the line. Each bug has a corrected twin, which passes."""
import json
import pathlib
import shlex
import shutil
import subprocess

import pytest
from service_project import RECORD, REQUEST, Project, Report, harms

import examples

KEYED = REQUEST + " -H 'Idempotency-Key: 1'"
THREE_BROKERS = ("--set=cluster.brokers=3", "--set=cluster.properties/default.replication.factor=3")
CONNECT = """
[connect]
properties = "config.storage.replication.factor=1\\noffset.storage.replication.factor=1\\nstatus.storage.replication.factor=1"
restarts_failed = false

[[connector]]
name = "jdbc"
json = '''{{"connection.url": "jdbc:postgresql://localhost:5432/shop", "connection.user": "app",
  "connection.password": "example-password", {settings}}}'''
"""
SINK = '"connector.class": "io.confluent.connect.jdbc.JdbcSinkConnector", "topics": "invoices"'
SOURCE = ('"connector.class": "io.confluent.connect.jdbc.JdbcSourceConnector", "table.whitelist": "invoices", '
          '"mode": "incrementing", "incrementing.column.name": "id", "topic.prefix": ""')
STREAMS = """
[[streams]]
name       = "counter"
topology   = 'from "orders" | group by key | count | to "totals"'
properties = "statestore.cache.max.bytes=0\\nreplication.factor=1"
"""


@pytest.fixture
def project(tmp_path: pathlib.Path) -> Project:
    return Project(tmp_path)


def run_test(project: Project, *flags: str, code: int) -> Report:
    project.cli("test", "--allow-programs", "--seeds=1", "--jobs=1", "--out=out", *flags, code=code)
    return project.report()


def extend(project: Project, text: str) -> Project:
    with (project.folder / "logquake-programs.toml").open("a") as scenario:
        scenario.write(text)
    return project


def line_of(finding: Report, folder: pathlib.Path) -> str:
    source = finding["source"]
    return str((folder / source["file"]).read_text().splitlines()[source["line"] - 1])


@pytest.mark.parametrize("design, harm, place, fault", [
    ("ignored_key", "duplicated", "table shop.invoices", "the caller retries"),
    ("dropped_key", "duplicated", "stub payments-stub POST /charges", "the caller retries"),
    ("key_first", "lost", "table shop.orders", "the caller retries"),
    ("lost_update", "race", "table shop.stock", "while it handles the same input"),
    ("oversold", "race", "table shop.stock", "when units of table shop.stock (tea) is 1"),
    ("check_then_insert", "race", "table shop.invoices", "while it handles the same input"),
    ("two_relays", "race", "topic orders", "while another copy runs"),
    ("leader_ack", "lost", "topic orders", "crashes during"),
    ("lazy_commit", "lost", "table shop.orders", "loses power"),
    ("ignored_commit", "lost", "table shop.orders", "for the commit of"),
    ("latest", "lost", "stub payments-stub POST /charges", "first commit"),
    ("no_timeout", "stuck", "stub payments-stub POST /charges", "never answers"),
])
def test_a_bug_is_found_at_its_line_and_its_twin_passes(project: Project, design: str, harm: str, place: str,
                                                        fault: str) -> None:
    flags = [f"--sample={KEYED if 'key' in design else REQUEST}", *(THREE_BROKERS if design == "leader_ack" else ())]
    [finding] = run_test(project.use(f"shop {design}"), *flags, code=1)["findings"]
    assert (finding["harm"], finding["place"]) == (harm, place)
    assert fault in finding["fault"]
    assert line_of(finding, project.folder).endswith(f"# bug: {design}")
    replayed = project.cli(*shlex.split(finding["replay"])[1:], code=1)
    assert finding["state"] in " ".join(replayed.split())
    run_test(project.use(f"shop {design} fixed"), *flags, code=0)


def test_a_retry_without_a_key_is_a_remark_until_it_is_said_to_be_safe(project: Project) -> None:
    [remark] = project.use("shop ignored_key").test(REQUEST, code=0)["remarks"]
    assert "no idempotency key" in remark and "2 rows" in remark
    project.effects.write_text(project.effects.read_text().replace("[[input]]", "[[input]]\nsafe_to_retry = true"))
    assert harms(project.test(code=1)) == {("duplicated", "table shop.invoices")}


def test_a_race_is_shown_with_both_inputs_and_its_code(project: Project) -> None:
    [finding] = project.use("shop check_then_insert").test(REQUEST, code=1)["findings"]
    steps = [(each["is_second"], each["title"]) for each in finding["interleaving"]]
    assert steps == [(False, "SELECT"), (False, "waits before INSERT invoices"), (True, "SELECT"), (True, "INSERT invoices"),
                     (True, "response 201"), (False, "INSERT invoices"), (False, "response 201")]
    page = (project.folder / "out/test.html").read_text()
    assert "waits before INSERT invoices" in page and "# bug: check_then_insert</mark>" in page
    [result] = json.loads((project.folder / "out/test.sarif").read_text())["runs"][0]["results"]
    assert result["ruleId"] == "race"
    assert result["locations"][0]["physicalLocation"] == {"artifactLocation": {"uri": "app.py"},
                                                          "region": {"startLine": finding["source"]["line"]}}


def test_one_declared_copy_does_not_race_with_a_second(project: Project) -> None:
    run_test(project.use("shop two_relays"), f"--sample={REQUEST}", "--set=program.0.copies=1", code=0)


def test_two_copies_of_a_consumer_race_on_two_partitions(project: Project) -> None:
    [finding] = project.use("worker counter read-first").test(RECORD, code=1)["findings"]
    assert finding["harm"] == "race" and "another copy handles" in finding["fault"]
    report = run_test(project, "--set=topic.0.partitions=1", code=0)
    assert any("took no second input" in each for each in report["not_checked"])


def test_a_sink_is_killed_and_gets_faults_of_its_database(project: Project) -> None:
    report = extend(project.use("worker enveloped"), CONNECT.format(settings=SINK)).test(RECORD, code=1)
    assert harms(report) == {("duplicated", "table shop.invoices"), ("stuck", "table shop.invoices")}
    duplicated, stuck = report["findings"]
    assert "insert.mode=upsert" in duplicated["cure"] and "max.retries" in stuck["cure"]
    write, commit = [each["faults"] for each in report["inputs"][0]["steps"] if each["from"] == "connector jdbc"]
    assert [run["outcome"] for run in write + commit] == ["ok", "duplicated", "stuck", "duplicated"]


def test_a_source_connector_is_killed_and_its_other_faults_are_listed(project: Project) -> None:
    report = extend(project.use("worker row"), CONNECT.format(settings=SOURCE)).test(RECORD, code=0)
    [step] = [each for each in report["inputs"][0]["steps"] if each["from"] == "connector jdbc"]
    assert [run["outcome"] for run in step["faults"]] == ["repeated"]
    assert any("faults of connector jdbc" in each for each in report["not_checked"])


def test_a_streams_application_counts_twice_without_exactly_once(project: Project) -> None:
    record = json.dumps({"topic": "orders", "partition": 0, "offset": 0, "key": "1", "payload": '{"id": 1}'})
    [finding] = extend(project.use("worker row"), STREAMS).test(record, code=1)["findings"]
    assert "totals by key has value=2" in finding["state"] and "exactly_once_v2" in finding["cure"]
    run_test(project, "--set=streams.0.properties/processing.guarantee=exactly_once_v2", code=0)


@pytest.mark.release
@pytest.mark.parametrize("example, code", [("go/shop", "INSERT INTO orders"), ("node/shipping", "INSERT IGNORE")])
def test_go_and_node_name_their_line(tmp_path: pathlib.Path, example: str, code: str) -> None:
    runtime, name = example.split("/")
    project = Project(shutil.copytree(examples.build(runtime), tmp_path / runtime, symlinks=True))
    assert code in line_of(run_test(project, f"{name}.toml", code=1)["findings"][0], project.folder)


@pytest.mark.release
def test_mvn_verify_fails_with_the_finding_and_its_line(tmp_path: pathlib.Path) -> None:
    library = shutil.copytree(examples.ROOT / "fixtures/java", tmp_path / "library")
    subprocess.run(["mvn", "--batch-mode", "--quiet", "install"], cwd=library, check=True)
    folder = shutil.copytree(examples.ROOT / "examples/programs/spring-jpa", tmp_path / "ledger")
    done = subprocess.run(["mvn", "--batch-mode", "verify", "-Plogquake"], cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 1 and "record of orders LOST" in done.stdout, done.stdout
    assert "src/main/java/ledger/Ledger.java:38" in done.stdout


def test_a_claim_that_never_expires_is_one_finding_whether_or_not_its_record_was_sent(project: Project) -> None:
    shutil.copy(pathlib.Path(__file__).parents[2] / "benchmarks/reported-bugs/services.py", project.folder)
    (project.folder / "logquake-programs.toml").write_text("""
program = [{ name = "app", command = ["python3", "services.py", "claim_without_lease", "bug"], copies = 1 }]
cluster.brokers = 1
[[database]]
name = "shop"
engine = "postgres"
user = "app"
password = "example-password"
sql = '''CREATE TABLE orders (id BIGINT PRIMARY KEY, item TEXT);
CREATE TABLE outbox (id SERIAL PRIMARY KEY, payload TEXT, claimed TIMESTAMPTZ);'''
""")
    [finding] = project.test("""curl localhost:8080/orders --json '{"id": 1, "item": "tea"}'""", code=1)["findings"]
    assert (finding["harm"], finding["place"]) == ("stuck", "table shop.outbox")
    assert "must expire" in finding["cure"]
    assert any("DELETE outbox" in each for each in finding["other_faults"])
