"""`logquake test` finds the bugs that only a live peer's error, a timer or an overtaking input shows."""
import pathlib

import pytest
from service_project import RECORD, Project


@pytest.fixture
def project(tmp_path: pathlib.Path) -> Project:
    return Project(tmp_path)


@pytest.mark.parametrize("design, fault, cure", [
    ("call ignores-status", "with 429", "check the status"),
    ("row skips-conflict", "fails with a deadlock", "repeat the transaction"),
])
def test_only_a_live_peers_error_shows_the_loss(project: Project, design: str, fault: str, cure: str) -> None:
    [finding] = project.use(f"worker {design}").test(RECORD, code=1)["findings"]
    assert finding["harm"] == "lost" and fault in finding["fault"] and cure in finding["cure"]


def test_a_later_input_commits_past_one_that_waits(project: Project) -> None:
    report = project.use("worker row threads").test(RECORD, code=1)
    runs = {run["fault"]: run["outcome"] for step in report["inputs"][0]["steps"] for run in step["faults"]}
    assert runs["overtake, then kill"] == "lost"


def test_the_search_waits_for_a_timer(project: Project) -> None:
    findings = project.use("worker windowed").test(RECORD, code=1)["findings"]
    assert [each["harm"] for each in findings] == ["lost", "duplicated"]


def test_a_call_that_always_fails_is_no_pass(project: Project) -> None:
    assert "calls mail.example.com for each" in project.use("worker mailed").test(RECORD, code=2)["doubts"][0]


def test_a_cursor_may_skip_an_id_and_a_pass_lists_its_untried_faults(project: Project) -> None:
    project.use("worker relayed")
    scenario = project.folder / "logquake-programs.toml"
    scenario.write_text(scenario.read_text().replace("('tea', 1000)", "('tea', 0)"))
    report = project.test(RECORD, code=0)
    assert any("raises units" in each for each in report["inputs"][0]["effects"])
    [untried] = [each for each in report["not_checked"] if "fit no step" in each]
    assert "HTTP 503" in untried and "conflict" not in untried
