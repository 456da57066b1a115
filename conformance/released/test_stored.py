"""The files that releases 0.5.0 (835b8d7), 0.6.0 and 0.7.0 stored still work. stored_test.cc has the older ones.

Each sample has its own copy of its service, because a finding is timed for the program as it was.
"""
import json
import os
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from test_json import LOGQUAKE, STORED, shape_of

TEST = ("test", "--allow-programs", "--seeds=1", "--jobs=1", "--out=out")
runs_programs = pytest.mark.skipif(os.uname().machine != "x86_64", reason="programs run only on x86-64")


@pytest.fixture
def stored(tmp_path: Path) -> Path:
    for release in ("835b8d7", "0.6.0", "0.7.0"):
        shutil.copytree(STORED / release, tmp_path / release)
    # Release 0.5.0 wrote the absolute path.
    finding = tmp_path / "835b8d7/out/finding-1.toml"
    finding.write_text(finding.read_text().replace("/tmp/shop", str(tmp_path / "835b8d7")))
    return tmp_path


def logquake(folder: Path, *arguments: str, code: int | None, stdin: str = "") -> subprocess.CompletedProcess[str]:
    # In a scenario, "python3" must be the interpreter that has Debian's client libraries.
    path = os.path.dirname(sys.executable) + os.pathsep + os.environ["PATH"]
    done = subprocess.run([os.path.abspath(LOGQUAKE), *arguments], cwd=folder, input=stdin, capture_output=True, text=True,
                          env={**os.environ, "PATH": path, "LOGQUAKE_NO_EXPERIMENTS": "1"}, check=False)
    assert code in (None, done.returncode), done.stdout + done.stderr
    return done


def findings_in(folder: Path) -> list[dict[str, str]]:
    return list(json.loads((folder / "out/test.json").read_text())["findings"])


def replays_of(folder: Path, finding: dict[str, str]) -> Iterator[dict[str, Any]]:
    """Yields the stored run, and then the same run with its fault up to 1 ms earlier or later.

    A finding aims at a window of 0.5 ms, and each change of a simulated client changes the latencies that a seed draws.
    """
    words = finding["replay"].split()[1:]
    stored_us = float(tomllib.loads((folder / words[1]).read_text())["fault"][0]["at"].removesuffix("us"))
    for shift_us in (0, -250, 250, -500, 500, -750, 750, -1000, 1000):
        moved = [f"--set=fault.0.at={stored_us + shift_us:.3f}us"] if shift_us else []
        yield json.loads(logquake(folder, *words, *moved, "--format=json", code=None).stdout)


@runs_programs
@pytest.mark.parametrize("project", ["835b8d7", "0.6.0/tickets", "0.7.0/service"])
def test_findings_replay(stored: Path, project: str) -> None:
    findings = findings_in(stored / project)
    assert findings
    for finding in findings:
        violation = next(filter(None, (each["violations"] for each in replays_of(stored / project, finding))))[0]
        assert violation["checker"] == "effects" and finding["harm"] in violation["message"]


# The second has commands as inputs, and has accepted the duplicate after a retry.
@runs_programs
@pytest.mark.parametrize("project, harm", [("835b8d7", "duplicated"), ("0.6.0/tickets", "race")])
def test_an_effects_file_is_checked_and_kept(stored: Path, project: str, harm: str) -> None:
    effects = stored / project / "logquake-programs.effects.toml"
    before = effects.read_text()
    logquake(stored / project, *TEST, code=1)
    assert [each["harm"] for each in findings_in(stored / project)] == [harm]
    assert effects.read_text() == before


@runs_programs
def test_sarif_keeps_its_fields(stored: Path) -> None:
    then = json.loads((stored / "0.6.0/tickets/out/test.sarif").read_text())
    logquake(stored / "835b8d7", *TEST, code=1)
    assert shape_of(then, "") - shape_of(json.loads((stored / "835b8d7/out/test.sarif").read_text()), "") == set()


def test_a_stored_finding_is_accepted_or_asks_for_a_new_test(stored: Path) -> None:
    accept = ("test", "--accept=1", "--out=out")
    assert "Accepted already" in logquake(stored / "0.6.0/tickets", *accept, code=0).stderr
    assert "run it again" in logquake(stored / "835b8d7", *accept, code=4).stderr


@runs_programs
def test_saved_repairs_are_used(stored: Path) -> None:
    project = stored / "0.6.0/repaired"
    shutil.copy(stored / "835b8d7/service.py", project)
    result = json.loads(logquake(project, *TEST, "--format=json", code=2).stdout)
    assert result["created"] == ["what the last test saved in logquake-programs.repairs.toml"]


def test_a_failed_property_and_a_link_show_their_loss(stored: Path) -> None:
    folder = stored / "0.6.0"
    link = (folder / "link.txt").read_text().strip()
    for command, code in [(("run", "property-failure.toml", "--seed=592"), 1), (("replay", link), 0)]:
        run = json.loads(logquake(folder, *command, "--format=json", code=code).stdout)
        assert [each["harm"] for each in run["harms"]] == ["loss"]


@runs_programs
def test_the_samples_of_a_scenario_and_an_accepted_dead_letter_hold(stored: Path) -> None:
    project = stored / "0.7.0/service"
    assert "Accepted already" in logquake(project, "test", "--accept=1", "--out=out", code=0).stderr
    assert "topic orders-dlq" in json.loads(logquake(project, *TEST, "--format=json", code=0).stdout)["remarks"][0]


@pytest.mark.parametrize("command", ["replay run", "run property-failure.toml --seed=1"])
def test_a_share_group_loses_its_rejected_record_again(stored: Path, command: str) -> None:
    run = json.loads(logquake(stored / "0.7.0", *command.split(), "--format=json", code=1).stdout)
    assert [(each["harm"], each["allowed_by"]) for each in run["harms"]] == [("loss", ["a rejected record"])]


def test_a_stored_run_keeps_its_account_and_its_korean_phrases(stored: Path) -> None:
    folder = stored / "0.7.0"
    then = json.loads((folder / "run/result.json").read_text())
    now = json.loads(logquake(folder, "report", "run", "--format=json", code=None).stdout)
    assert now["account"] == then["account"]
    assert "애플리케이션이 메시지를 거절했습니다" in (folder / "run/report.html").read_text()


# The settings are the changelog's upgrade step for a user's own file.
@pytest.mark.parametrize("release, settings", [("0.6.0", ["cluster.version=3.7"]), ("0.7.0", [])])
def test_the_step_protocol_keeps_its_fields(stored: Path, release: str, settings: list[str]) -> None:
    calls = [json.loads(line) for line in (stored / release / "steps-protocol.jsonl").read_text().splitlines()]
    calls[0]["request"]["set"] = settings
    requests = "".join(json.dumps(each["request"]) + "\n" for each in calls)
    greeting, *replies = logquake(stored / release, "steps", code=0, stdin=requests).stdout.splitlines()
    assert json.loads(greeting)["protocol"] == 1
    for call, reply in zip(calls, replies, strict=True):
        assert shape_of(call["reply"], "") - shape_of(json.loads(reply), "") == set(), call["request"]
