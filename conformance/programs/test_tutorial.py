"""Runs the tutorials on programs. Their `console programs` blocks need confluent-kafka; readme_test.cc skips them."""
import pathlib
import re
import shlex
import shutil

import pytest
from conftest import ROOT, Cli
from examples import EXAMPLES

PAGE = (ROOT / "docs/your-program.md").read_text()


def without_numbers(text: str) -> str:
    """Numbers, and so plurals, depend on the program's path and libraries."""
    return re.sub(r"s\b", "", re.sub(r"\d+(\.\d+)?(st|nd|rd|th|ms)?", "#", " ".join(text.split())))


@pytest.mark.parametrize("name", ["test-your-service.md", "your-program.md"])
def test_commands_print_what_the_page_shows(cli: Cli, tmp_path: pathlib.Path, name: str) -> None:
    page = (ROOT / "docs" / name).read_text()
    shutil.copytree(ROOT / "examples/programs/python", tmp_path, dirs_exist_ok=True)
    sessions = re.findall(r"```console programs\n\$ logquake (.*?)\n(.*?)```", page, re.DOTALL)
    assert len(sessions) == page.count("\n$ ") > 0

    for command, shown in sessions:
        command, _, code = command.partition("# exit code ")
        words = shlex.split(command)
        jobs = ["--jobs", 1] if words[0] in ("hunt", "shrink", "test") else []
        printed = cli(*words, *jobs, code=int(code or 0)).stdout
        for line in shown.replace("…", "").splitlines():
            assert without_numbers(line) in without_numbers(printed), printed


def test_scenario_fragments_pass_with_the_fix(cli: Cli, tmp_path: pathlib.Path) -> None:
    shutil.copytree(ROOT / "examples/programs/python", tmp_path, dirs_exist_ok=True)
    fixes = {f"examples/programs/{example}.toml": example.fix for example in EXAMPLES}
    fragments = re.findall(r"```toml extends=(\S+)\n(.*?)```", PAGE, re.DOTALL)
    assert fragments

    for base, fragment in fragments:
        (tmp_path / "example.toml").write_text((ROOT / base).read_text() + fragment)
        cli("run", "example.toml", "--allow-programs", "--set", fixes[base], "--set", "faults.intensity=0", code=0)
