"""Runs a scenario through the command line, and checks what must hold of every result."""
from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
LOGQUAKE = os.path.abspath(os.environ.get("LOGQUAKE", HERE.parents[1] / "build/release/bin/logquake"))
COLUMNS = {"loss": "lost", "duplicates": "duplicated", "divergence": "stale", "outage": "pending",
           "filtering": "removed", "reordering": "reordered"}
# A group that starts at the end of a topic of its own, and so loses its first records.
UNRELATED_HARM = [
    "--set", 'topic.+={name="unrelated"}',
    "--set", 'workload.+={type="produce", topic="unrelated", every="500ms"}',
    "--set", ('workload.+={type="consume", group="unrelated", topics=["unrelated"], has_offsets=false,'
              ' properties="auto.offset.reset=latest"}'),
]
ALLOW_ALL = ["--allow", "loss,divergence,outage"]
Result = dict[str, Any]


def with_parts(scenario: str) -> str:
    return re.sub(r"^include (\S+)$", lambda name: (HERE / "parts" / name[1]).read_text(), scenario, flags=re.MULTILINE)


def cli(folder: Path, *words: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run([LOGQUAKE, *words], cwd=folder, input=stdin, capture_output=True, text=True, timeout=600, check=False)


def run_by_default(scenario: str, *arguments: str) -> Result:
    return run(scenario, list(arguments), allows=False)


def run(scenario: str, arguments: list[str], events: str = "", experiments: bool = False, allows: bool = True) -> Result:
    """result.json, with the exit code, and the times of the trace events of one kind.

    With `allows`, only a harm without a cause fails the run, so that the exit code tests the causes.
    """
    text = with_parts(scenario)
    arguments = [*arguments, *(ALLOW_ALL if allows else [])]
    # "python3" must be the interpreter that has Debian's client libraries.
    environment = os.environ | {"PATH": os.path.dirname(sys.executable) + os.pathsep + os.environ["PATH"]}
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "case.toml").write_text(text)
        command = [LOGQUAKE, "run", "case.toml", "--out", "run", "--format", "json",
                   "--page", "small", "--allow-programs", *([] if experiments else ["--no-experiments"]), *arguments]
        done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode <= 2, done.stderr
        result: Result = json.loads(done.stdout) | {"exit": done.returncode}
        if events:
            lines = Path(folder, "run/trace.jsonl").read_text().splitlines()
            result["times"] = [json.loads(line)["at_ns"] / 1e9 for line in lines if f'"kind":"{events}"' in line]
    check_numbers(result)
    return result


def check_numbers(result: Result) -> None:
    """Each number of records, rows or messages in the headline is the sum of its rows in the table."""
    units = {flow["unit"] for flow in result["flows"]}
    for harm in result["harms"]:
        for unit, count in harm["counts"].items():
            if unit.removeprefix("undelivered ") not in units:
                continue
            rows = [(flow["kind"], cause["count"]) for flow in result["flows"] for cause in flow["causes"]
                    if flow["unit"] == unit.removeprefix("undelivered ") and cause["harm"] == harm["harm"]
                    and not cause["upstream"]]
            # A program's backlog is in the table twice: as not fetched, and as not committed.
            assert count == sum(size for _, size in rows) or ("outside", count) in rows, result["headline"]
    assert not re.search(r"\d [a-z-]* ?findings?\b", result["headline"]), result["headline"]
    for number, unit in re.findall(r"(?:: | and )([\d,]+) ([a-z ]+?)s?(?= \(| and |\.)", result["headline"]):
        if unit.removeprefix("undelivered ") in units:
            assert any(harm["counts"].get(unit) == int(number.replace(",", "")) for harm in result["harms"])


def lines_of(result: Result) -> list[str]:
    """The result in the form of a test file."""
    lines = [f"exit: {result['exit']}", f"headline: {result['headline']}"]
    lines += [f"doubt: {kind}" for kind in result.get("doubt_kinds", [])]
    lines += [f"link: {each['link']}: {each['state']}" for each in result.get("links", [])]
    lines += [f"left out: {each}" for each in result["covers"]["left_out"]]
    lines += [f"outage: {each['message']} [{each['allowed_by']}]" for each in result["anomalies"]
              if each.get("harm") == "outage"]
    lines += [f"outage: {each['message']} [only waiting]" for each in result["anomalies"]
              if each["checker"] == "availability" and not each.get("harm")]
    for flow in result["flows"]:
        counts: dict[str, int] = {}
        for cause in flow["causes"]:
            name = f"{COLUMNS[cause['harm']]} ({cause['cause'] or 'unexplained'})"
            counts[name] = counts.get(name, 0) + cause["count"]
        parts = [f"{flow['delivered']} once", *(f"{count} {name}" for name, count in sorted(counts.items()))]
        counted = "not checked" if flow["not_checked"] else ", ".join(parts)
        lines.append(f"flow: {flow['from']} -> {flow['to']}: {counted}")
    return lines


def reasons_of(result: Result) -> set[tuple[str, str]]:
    """Each harm with each of its causes, without the numbers that change with timing."""
    return {(harm["harm"], re.sub(r"\d+", "#", why)) for harm in result["harms"] for why in harm["allowed_by"]}
