"""`logquake test` finds each kind of delivery bug in a small service, and passes when the bug is repaired."""
import json
import os
import pathlib
import shlex
import subprocess
from collections.abc import Callable
from xml.etree import ElementTree

import pytest
from conftest import ROOT
from logquake.pytest_plugin import logquake_test  # noqa: F401
from service_project import RECORD, REQUEST, Project, harms, outcomes

import logquake


@pytest.fixture
def project(tmp_path: pathlib.Path) -> Project:
    return Project(tmp_path)


@pytest.fixture(scope="module")
def lossy(tmp_path_factory: pytest.TempPathFactory) -> Project:
    """A tested service that does not await its sends. Tests change only copies of it."""
    tested = Project(tmp_path_factory.mktemp("lossy")).use("api no-await")
    tested.test(REQUEST, code=1)
    return tested


@pytest.fixture(scope="module")
def counting(tmp_path_factory: pytest.TempPathFactory) -> Project:
    """Likewise, one that lowers a counter again for a redelivered record."""
    tested = Project(tmp_path_factory.mktemp("counting")).use("worker counter not-idempotent")
    tested.test(RECORD, code=1)
    return tested


@pytest.mark.parametrize("effect, bug, harm, place, cure", [
    ("row", "commit-first", "lost", "table shop.invoices", "commit later"),
    ("row", "not-idempotent", "duplicated", "table shop.invoices", "idempotency key"),
    ("row", "never-reconnect", "stuck", "table shop.invoices", "reconnect"),
    ("call", "not-idempotent", "duplicated", "stub payments-stub POST /charges", "idempotency key"),
    ("redis", "not-idempotent", "duplicated", "redis sold", "idempotency key"),
])
def test_a_consumers_bug_is_found_and_its_repair_passes(project: Project, effect: str, bug: str, harm: str,
                                                        place: str, cure: str) -> None:
    report = project.use(f"worker {effect} {bug}").test(RECORD, code=1)
    assert harms(report) == {(harm, place)}
    assert cure in report["findings"][0]["cure"]
    assert outcomes(project.use(f"worker {effect}").test(code=0)) == {"ok"}


def test_a_consumer_that_never_commits_is_not_told_to_commit_later(project: Project) -> None:
    first = project.use("worker row no-commit").test(RECORD, code=1)["findings"][0]
    assert first["harm"] == "lost" and "start at the earliest offset" in first["cure"]


def test_a_counter_is_lowered_twice_until_it_is_repaired(counting: Project, tmp_path: pathlib.Path) -> None:
    assert harms(counting.report()) == {("duplicated", "table shop.stock")}
    assert outcomes(counting.copy_to(tmp_path).use("worker counter").test(code=0)) == {"ok"}


def test_a_dual_write_is_half_done_unless_a_two_minute_timer_repairs_it(project: Project) -> None:
    report = project.use("api dual-write").test(REQUEST, code=1)
    assert [finding["harm"] for finding in report["findings"]] == ["half done"]
    assert "outbox" in report["findings"][0]["cure"]
    assert outcomes(project.use("api dual-write timer").test(code=0)) == {"ok", "repeated"}


def test_two_relays_that_both_send_an_event_owe_only_one(project: Project) -> None:
    project.use("api outbox").cli("test", "--allow-programs", "--seeds=1", "--jobs=1", "--out=out",
                                  f"--sample={REQUEST}", "--set=program.0.copies=2", code=1)
    assert harms(project.report()) == {("race", "topic orders")}
    assert "leaves 1 record in topic orders (may repeat)" in project.report()["inputs"][0]["effects"]


def test_a_retry_topic_reorders_two_updates_of_one_key(project: Project) -> None:
    report = project.use("worker price retry-topic").test('orders={"id": 1, "price": 5}', code=1)
    _, updates = report["inputs"]
    assert {finding["input"] for finding in report["findings"]} == {updates["title"]}
    assert "stays at price=5" in report["findings"][0]["state"]
    assert len(project.use("worker price").test(code=0)["inputs"]) == 2


def test_a_malformed_record_blocks_a_consumer_that_does_not_skip_it(project: Project) -> None:
    report = project.use("worker row crash-on-malformed").test(RECORD, code=1)
    assert {(each["checker"], each["fault"]) for each in report["findings"]} == {
        ("program-exits", "topic orders gets a record that cannot be parsed")}
    runs = project.use("worker row").test(code=0)["inputs"][0]["other_runs"]
    assert [run["outcome"] for run in runs if "cannot be parsed" in run["fault"]] == ["ok"]


def test_a_consumer_that_spins_on_a_malformed_record_is_stuck(project: Project) -> None:
    report = project.use("worker row spin-on-malformed").test(RECORD, code=1)
    assert {(each["harm"], each["fault"]) for each in report["findings"]} == {
        ("stuck", "topic orders gets a record that cannot be parsed")}


def test_a_login_comes_first_and_its_password_is_in_no_output(project: Project) -> None:
    password = "plum-Tree-4711"
    login = f"""curl localhost:8080/login --json '{{"user": "ann", "password": "{password}"}}'"""
    assert "HTTP 401" in project.use("api login no-await").text(REQUEST, code=2)
    printed = project.text(login, REQUEST, code=1)
    assert harms(project.report()) == {("lost", "topic orders")}
    replay = shlex.split(project.report()["findings"][0]["replay"])[1:]
    printed += project.cli(*replay, "--log=info", "--out=replayed", code=1)
    assert '"ann"' in printed and password not in printed
    # Scenarios and journals keep it, because a replay must log in.
    files = [file for name in ("out", "replayed") for file in (project.folder / name).rglob("*")
             if file.is_file() and file.suffix not in (".toml", ".journal")]
    assert {"test.html", "test.json", "junit.xml", "summary.md", "report.html"} <= {file.name for file in files}
    assert [file.name for file in files if password.encode() in file.read_bytes()] == []


def test_an_avro_schema_is_a_sample(project: Project) -> None:
    schema = {"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}]}
    (project.folder / "order.avsc").write_text(json.dumps(schema))
    report = project.use("worker row avro not-idempotent").test("orders=order.avsc", code=1)
    assert harms(report) == {("duplicated", "table shop.invoices")}
    assert "2 rows" in report["findings"][0]["state"]


@pytest.mark.parametrize("design, question", [("worker row", "--sample 'orders="), ("api", "curl localhost:8080/")])
def test_without_a_sample_it_asks_for_one(project: Project, design: str, question: str) -> None:
    assert question in project.use(design).text(code=2)
    assert not project.effects.exists()


def test_no_effect_is_unknown(project: Project) -> None:
    report = project.use("worker nothing").test(RECORD, code=2)
    assert report["verdict"] == "unknown"
    assert "no visible effect" in report["doubts"][0]


def test_may_repeat_allows_a_duplicate_but_no_loss(counting: Project, tmp_path: pathlib.Path) -> None:
    project = counting.copy_to(tmp_path)
    project.mark("table shop.stock", "may repeat")
    project.mark("table shop.orders", "ignore")
    assert outcomes(project.test(code=0)) == {"ok", "repeated"}
    assert harms(project.use("worker nothing").test(code=1)) == {("lost", "table shop.stock")}


def test_ignore_leaves_out_only_that_place_and_says_so(counting: Project, tmp_path: pathlib.Path) -> None:
    project = counting.copy_to(tmp_path)
    project.mark("table shop.stock", "ignore")
    assert 'units of table shop.stock: marked as "ignore"' in project.test(code=0)["not_checked"]
    assert harms(project.use("worker nothing").test(code=1)) == {("lost", "table shop.orders")}


@pytest.mark.parametrize("broken", ['check = "twice"', 'check = "once', 'chekc = "once"'])
def test_a_broken_effects_file_is_reported_by_line(lossy: Project, tmp_path: pathlib.Path, broken: str) -> None:
    project = lossy.copy_to(tmp_path)
    lines = project.effects.read_text().splitlines()
    at = lines.index('check = "may repeat"')
    lines[at] = broken
    saved = "\r\n".join([*lines, ""]).encode("utf-8-sig")
    project.effects.write_bytes(saved)
    assert f"{project.effects.name}:{at + 1}:" in project.text(code=4)
    assert project.effects.read_bytes() == saved


def test_each_finding_replays_and_is_in_junit(lossy: Project) -> None:
    assert harms(lossy.report()) == {("lost", "topic orders")}
    junit = "".join(ElementTree.parse(lossy.folder / "out/junit.xml").getroot().itertext())
    for finding in lossy.report()["findings"]:
        printed = lossy.cli(*shlex.split(finding["replay"])[1:], code=1)
        assert finding["state"] in " ".join(printed.split())
        assert finding["replay"] in junit
    assert ElementTree.parse(lossy.folder / "out/junit.xml").find(".//testcase[@name='verdict']/failure") is not None


@pytest.mark.parametrize("command", [["run"], ["hunt", "--seeds=1..2", "--jobs=1", "--no-run-pages"]])
def test_run_and_hunt_check_the_learnt_effects(counting: Project, tmp_path: pathlib.Path, command: list[str]) -> None:
    project = counting.copy_to(tmp_path)
    kill = 'fault=[{on = {fact = "traffic.sql-committed", occurrence = 2}, process_crash = {node = "app-1"}}]'
    arguments = [*command, "logquake-programs.toml", "--allow-programs", "--set=length=15s", f"--set={kill}"]
    assert "shop.stock" in project.cli(*arguments, code=1)
    project.use("worker counter").cli(*arguments, code=0)


def test_two_jobs_give_the_result_of_one(lossy: Project) -> None:
    report, effects = lossy.report(), lossy.effects.read_text()
    lossy.effects.unlink()  # in the same folder, because a run depends on the program's path
    assert lossy.test(REQUEST, code=1, jobs=2) == report
    assert lossy.effects.read_text() == effects


def test_the_pytest_fixture_fails_until_the_service_is_repaired(
        logquake_test: Callable[..., logquake.ServiceTest], project: Project) -> None:  # noqa: F811
    folder = project.use("api no-await").folder
    with pytest.raises(pytest.fail.Exception, match="allow_programs=True"):
        logquake_test(folder)
    with pytest.raises(pytest.fail.Exception, match="no valid input"):
        logquake_test(folder, allow_programs=True, jobs=1)
    with pytest.raises(pytest.fail.Exception, match="await the send"):
        logquake_test(folder, allow_programs=True, samples=REQUEST, seeds=1, jobs=1)
    project.use("api")
    assert logquake_test(folder, allow_programs=True, seeds=1, jobs=1).report["verdict"] == "passed"


def test_the_action_annotates_a_finding(project: Project) -> None:
    summary = project.use("api no-await").folder / "job-summary"
    inputs = {"COMMAND": "test", "SCENARIO": "", "FORBID": "loss", "SEEDS": "", "OUT": "out",
              "PROGRAM": os.environ["LOGQUAKE"], "ARGUMENTS": f"--jobs=1\n--sample={REQUEST}\n"}

    def action(**changes: str) -> subprocess.CompletedProcess[str]:
        variables = {f"INPUT_{name}": value for name, value in {**inputs, **changes}.items()}
        return subprocess.run([ROOT / "packaging/action"], cwd=project.folder, capture_output=True, text=True,
                              env={**os.environ, **variables, "GITHUB_STEP_SUMMARY": str(summary)}, check=False)

    assert action(COMMAND="tset").returncode == 4
    done = action()
    assert done.returncode == 1, done.stdout + done.stderr
    send = (project.folder / "app.py").read_text().partition("producer.produce(")[0].count("\n") + 1
    assert f"\n::error file=app.py,line={send}," in done.stdout
    assert "topic orders is missing" in summary.read_text()
    assert harms(project.report()) == {("lost", "topic orders")}
