"""Runs the files in cases/. README.md has their format."""
import functools
import re
import shlex
import subprocess

import pytest
from results import HERE, LOGQUAKE, UNRELATED_HARM, lines_of, reasons_of, run, run_by_default


def read_cases():
    for file in sorted(HERE.glob("cases/*.test")):
        scenario, *blocks = re.split(r"^----", file.read_text(), flags=re.MULTILINE)
        for number, block in enumerate(blocks, 1):
            arguments, *lines = block.splitlines()
            yield f"{file.stem}.{number}", (scenario, shlex.split(arguments), [x for x in lines if x and x[0] != "#"])


CASES = dict(read_cases())


def values_of(key, lines):
    return [line.removeprefix(key) for line in lines if line.startswith(key)]


def matches(line, actual):
    pattern = re.escape(line).replace(r"\.\.\.", ".*").replace(r"\#", r"[\d,]+")
    return [each for each in actual if re.fullmatch(pattern, each, re.DOTALL)]


# An outage has its cause only in words, which `case of:` ties to a name.
OUTAGE_CAUSES = {cause: values_of("outage: ", lines)[0].rsplit(" [", 1)[1]
                 for _, _, lines in CASES.values() for cause in values_of("case of: ", lines)}


def check_near_miss(cause, expected, actual):
    if cause in OUTAGE_CAUSES:
        subject = values_of("outage: ", expected)[-1].rsplit(" [", 1)[0]
        assert not matches(f"outage: {subject} [{OUTAGE_CAUSES[cause]}", actual)
        return
    flows = values_of("flow: ", expected)
    assert set(re.findall(r"\((\S+)\)", " ".join(flows))) - {cause}, "no other harm is expected"
    for flow in flows:
        if not re.search(rf"\d \w+ \({cause}\)", flow):
            assert not matches(f"flow: {flow.split(': ')[0]}: ...({cause})...", actual)


def check(result, expected):
    actual = lines_of(result)
    for line in expected:
        if line.startswith("near miss of: "):
            check_near_miss(line.removeprefix("near miss of: "), expected, actual)
        elif line != "also observed" and not line.startswith("case of: "):
            assert matches(line, actual), "\n".join([line, "is not in", *actual])


@functools.cache
def result_of(name):
    return run(*CASES[name][:2])


@pytest.mark.parametrize("name", CASES)
def test_alone(name):
    assert values_of("exit: ", CASES[name][2])
    check(result_of(name), CASES[name][2])


@pytest.mark.parametrize("name", CASES)
def test_beside_an_unrelated_harm(name):
    scenario, arguments, expected = CASES[name]
    result = run(scenario, arguments + UNRELATED_HARM)
    check(result, [line for line in expected if not line.startswith("headline: ")])
    assert reasons_of(result_of(name)) <= reasons_of(result)
    if "--defect" not in arguments:  # a checker may end the run before the group starts
        assert ("loss", "auto.offset.reset=latest") in reasons_of(result)


@pytest.mark.parametrize("name", [name for name, case in CASES.items() if "exit: 0" in case[2]])
def test_lost_or_wrong_data_fails_until_the_printed_line_allows_it(name):
    scenario, arguments, _ = CASES[name]
    harms = {each["harm"] for each in result_of(name)["harms"]}
    if not harms:
        return
    result = run_by_default(scenario, *arguments)
    counted = [flow for flow in result["flows"] if flow["kind"] != "leads-to"]
    if any(flow["lost"] or flow["stale"] for flow in counted):
        assert result["exit"] == 1
    elif not harms & {"loss", "divergence", "staleness"} and not any(flow["pending"] for flow in counted):
        assert result["exit"] == 0, result["headline"]
    if result["exit"] == 1:
        lines = [each["allow"] for each in result["violations"]]
        assert all(lines) and run_by_default(scenario, *arguments, "--allow", ",".join(lines))["exit"] == 0


@pytest.mark.parametrize("name", [name for name, case in CASES.items() if "also observed" in case[2]])
def test_as_real_servers_are_observed(name):
    scenario, arguments, expected = CASES[name]
    check(run(scenario, [*arguments, "--set", "cluster.runtime=observed"]), expected)


def test_each_cause_has_a_case_and_a_near_miss():
    headers = "".join(file.read_text() for file in (HERE.parents[1] / "scenarios").rglob("*.h"))
    causes = set(re.findall(r'constexpr CauseEntry \w+\{\s*"([^"]+)"', headers))
    lines = [line for case in CASES.values() for line in case[2]]
    tested = {cause for cause in values_of("near miss of: ", lines)
              if cause in OUTAGE_CAUSES or f"({cause})" in "".join(lines)}
    assert not causes - tested


@pytest.mark.parametrize(("arguments", "code"), [([], 0), (["--forbid", "loss"], 2)])
def test_a_hunt_does_not_take_an_unchecked_run_for_idle(tmp_path, arguments, code):
    one_full_disk = 'swarm.settings=[{key="database.0.disk_size",among=["4GB"],chance="9/10"}]'
    command = [LOGQUAKE, "hunt", "pg-quiet-table", "--seeds", "1..9", "--set", "faults.mix=slowness",
               "--set", one_full_disk, *arguments]
    assert subprocess.run(command, cwd=tmp_path, capture_output=True, check=False).returncode == code


def test_a_commit_that_is_loaded_after_a_power_loss_needs_no_new_marker(tmp_path):
    command = [LOGQUAKE, "run", "pg-cdc-swarm", "--seed", "91000100", "--no-experiments"]
    assert subprocess.run(command, cwd=tmp_path, capture_output=True, check=False).returncode == 0
