"""A pass of `logquake test` can be trusted, and the user's files survive it."""
import pathlib
import shlex
import shutil
from xml.etree import ElementTree

import pytest
from service_project import RECORD, REQUEST, Project, harms, outcomes

# As release 0.5.0 wrote it, with a user's edits.
OLDER_EFFECTS = """consumers = ["app:orders"]
every = "1s"

[[input]]
from = "--sample"
topic = "orders"
body = '{"id": {marker}}'

# Agreed with the warehouse.
[[input.effect]]
place = "table shop.orders"
check = "once"

[[input.effect]]
place = "table shop.stock"
item = "tea"
field = "units"
by = -1
check = "may repeat"

[[input.effect]]
place = "table shop.audit"
check = "ignore"
"""


@pytest.fixture
def project(tmp_path: pathlib.Path) -> Project:
    (tmp_path / "shop").mkdir()
    return Project(tmp_path / "shop")


@pytest.mark.parametrize("table, column", [("dead_letters", "lock_date"), ("주문", "단가")])
def test_no_name_hides_a_bug_or_its_repair(project: Project, table: str, column: str) -> None:
    report = project.use(f"worker named {table} {column} not-idempotent").test(RECORD, code=1)
    assert harms(report) == {("duplicated", f"table shop.{table}")}
    assert f"{column}=10 instead of 5" in report["findings"][0]["state"]

    printed = project.use(f"worker named {table} {column}").text(code=0)
    caveat = f"made of table shop.{table}: different in runs without faults"
    assert caveat in project.report()["not_checked"]
    junit = ElementTree.parse(project.folder / "out/junit.xml")
    assert any(caveat in case.attrib["name"] for case in junit.iter("testcase"))
    assert caveat in (project.folder / "out/summary.md").read_text().replace("\\", "")
    assert caveat in (project.folder / "out/test.html").read_text()
    assert caveat in printed


def test_a_dead_letter_fails_until_it_is_accepted_and_only_if_it_has_the_input(project: Project) -> None:
    findings = project.use("worker row dead-letter").test(RECORD, code=1)["findings"]
    assert {each["harm"] for each in findings} == {"dead letter"}
    learnt = project.effects.read_text()
    assert "has 1 finding" in project.cli("test", "--accept=3", "--out=out", code=4)
    for each in findings:
        assert "topic orders-dlq" in project.cli(*shlex.split(each["accept"])[1:], code=0)
    assert project.effects.read_text().startswith(learnt)

    report = project.test(code=0)
    assert outcomes(report) == {"ok", "other outcome"}
    assert "topic orders-dlq" in report["remarks"][0]
    assert ("lost", "table shop.invoices") in harms(project.use("worker row empty-dead-letter").test(code=1))


def test_a_repeated_sample_keeps_its_effects_until_learn_removes_them(project: Project) -> None:
    project.use("worker row dead-letter").test(RECORD, code=1)
    learnt = project.effects.read_text()
    source = project.folder / "app.py"
    source.write_text(source.read_text().replace("INSERT INTO invoices (order_id)", "INSERT INTO prices (id)"))
    assert ("lost", "table shop.invoices") in harms(project.test(RECORD, code=1))
    assert project.effects.read_text() == learnt
    project.cli("test", "--allow-programs", "--seeds=1", "--out=out", "--learn", f"--sample={RECORD}", code=1)
    assert "--learn removed" in " ".join(project.report()["remarks"])
    assert "table shop.invoices" not in project.effects.read_text()


def test_a_changelog_is_compared_by_its_last_value(project: Project) -> None:
    report = project.use("worker total").test(RECORD, code=1)
    assert harms(report) == {("duplicated", "topic totals by key"), ("race", "topic totals by key")}
    assert "value=200 instead of 100" in report["findings"][0]["state"]


@pytest.mark.parametrize("design, harm, place", [
    ("worker notify", "lost", "stub sms-stub GET /send"),
    ("worker transact", "duplicated", "topic invoices"),
])
def test_a_get_and_a_transactions_output_are_effects(project: Project, design: str, harm: str, place: str) -> None:
    assert (harm, place) in harms(project.use(design).test(RECORD, code=1))


def test_a_date_that_the_second_clock_of_learning_refuses_hides_no_loss(project: Project) -> None:
    report = project.use("worker dated commit-first").test('orders={"id": 1, "time": 1699000000}', code=1)
    assert harms(report) == {("lost", "table shop.invoices")}


def test_a_sold_out_stock_is_no_finding_and_excuses_no_loss(project: Project) -> None:
    assert any("status=sold out" in each for each in project.use("worker sell").test(RECORD, code=0)["not_checked"])
    assert harms(project.use("worker sell commit-first").test(code=1)) == {("lost", "table shop.orders")}


@pytest.mark.parametrize("design, samples, why", [
    ("worker cancel", [RECORD], "none of its SQL writes hits a row"),
    ("worker book", [RECORD], "ends with status=failed in table shop.orders"),
    ("worker row", [RECORD, 'refunds={"id": 1}'], "a sample was not used: record of refunds"),
])
def test_nothing_tested_is_unknown(project: Project, design: str, samples: list[str], why: str) -> None:
    assert why in project.use(design).test(*samples, code=2)["headline"]


def test_another_checkers_violation_keeps_its_name(project: Project) -> None:
    [finding] = project.use("worker row asserts").test(RECORD, code=1)["findings"]
    assert (finding["harm"], finding["checker"]) == ("violated", "probes")
    assert "redelivered" in finding["state"]


def test_an_older_file_keeps_its_meaning_and_learn_keeps_its_edits(project: Project) -> None:
    project.use("worker counter not-idempotent").effects.write_text(OLDER_EFFECTS)
    project.effects.chmod(0o600)
    project.cli("test", "--allow-programs", "--learn", "--seeds=1", "--jobs=1", "--out=out", code=0)

    assert outcomes(project.report()) == {"ok", "repeated"}
    learnt = project.effects.read_text()
    assert "# Agreed with the warehouse.\n[[input.effect]]" in learnt and "table shop.audit" in learnt
    files = list(project.folder.glob("*.effects.toml*"))
    assert [file.stat().st_mode & 0o777 for file in files] == [0o600, 0o600]


def test_a_finding_replays_in_another_checkout_and_hides_a_cookie(project: Project, tmp_path: pathlib.Path) -> None:
    cookie = "q7Zp-session-81Xk"
    [finding, *_] = project.use("api no-await").test(f"{REQUEST} -b 'lang=ko; sid={cookie}'", code=1)["findings"]
    other = Project(tmp_path / "another checkout/of the shop")
    other.folder.parent.mkdir()
    shutil.move(project.folder, other.folder)

    printed = other.cli(*shlex.split(finding["replay"])[1:], "--log=info", "--out=replayed", code=1)

    assert finding["state"] in " ".join(printed.split())
    assert "received" in printed and cookie not in printed
    files = [file for name in ("out", "replayed") for file in (other.folder / name).rglob("*")
             if file.is_file() and file.suffix not in (".toml", ".journal")]
    assert [file.name for file in files if cookie.encode() in file.read_bytes()] == []


def test_accepting_without_a_scenario_drafts_none(project: Project) -> None:
    assert "name the scenario" in project.cli("test", "--accept=1", code=4)
    assert list(project.folder.iterdir()) == []
