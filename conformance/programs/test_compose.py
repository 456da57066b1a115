"""A program gets the variables that Docker Compose would give its service, whether or not Compose is installed."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tomllib

import pytest

OPTIONS = "-f infra/base.yml -f infra/more/extra.yml --env-file one.env --env-file two.env --profile app"
FILES = {
    "one.env": "WHO=one\nGREETING=hello ${WHO}\nPASSED=on\n",
    "two.env": "WHO=two\n",
    "infra/.env": "WHO=unread\nUNREAD=1\n",
    "infra/escapes.env": r"""BREAK="line 1\nline 2"
QUOTE='Let\'s go'
SLASH="a\\b"
DOLLAR="p\$ss $$WHO \\$WHO"
OTHERS="\"\t\z\0101\'"
SINGLE='a\nb\\c$WHO'
PLAIN=a\nb#c # comment
LINES="first
INNER=second" # comment
export SPACED = value
COLON: value
EMPTY=
PASSED
ABSENT
""",
    "infra/raw.env": 'RAW="x\\n" # no comment\n# comment\n  RAW_DOLLAR=$WHO\n',
    "infra/base.yml": """services:
  app:
    profiles: [app]
    image: python:3
    env_file: [escapes.env]
    environment: {FIRST: "${WHO} ${GREETING} ${UNREAD:-default} $$WHO", BOTH: base}
""",
    "infra/more/extra.yml": """services:
  app:
    env_file: [{path: raw.env, format: raw}]
    environment: ["BOTH=extra ${GIVEN}"]
""",
    "print.toml": f"""length = "1s"
compose = "GIVEN='a$b' docker compose {OPTIONS}"
[[program]]
name = "app"
command = ["true"]
env_file = "infra/base.yml#app"
""",
}
EXPECTED = {
    "BREAK": "line 1\nline 2", "QUOTE": "Let's go", "SLASH": "a\\b", "DOLLAR": "p$ss $WHO \\two",
    "OTHERS": "\"\t\\zA\\'", "SINGLE": "a\\nb\\\\c$WHO", "PLAIN": "a\\nb#c", "LINES": "first\nINNER=second",
    "SPACED": "value", "COLON": "value", "EMPTY": "", "PASSED": "on", "RAW": '"x\\n" # no comment',
    "RAW_DOLLAR": "$WHO", "FIRST": "two hello one default $WHO", "BOTH": "extra a$b",
}


@pytest.fixture
def project(tmp_path: pathlib.Path) -> pathlib.Path:
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "bin").mkdir()
    for tool in ("env", "timeout", "true"):
        (tmp_path / "bin" / tool).symlink_to(str(shutil.which(tool)))
    return tmp_path


def variables_of_program(project: pathlib.Path, path: str) -> dict[str, str]:
    subprocess.run([os.environ["LOGQUAKE"], "run", "print.toml", "--allow-programs", "--out=out"], cwd=project,
                   env={**os.environ, "PATH": path, "WHO": "the shell"}, capture_output=True, check=False)
    return dict(tomllib.loads((project / "out/scenario.toml").read_text())["program"][0]["env"])


def installed_compose() -> list[str]:
    for tool in (["docker", "compose"], ["docker-compose"]):
        if not shutil.which(tool[0]):
            continue
        version = subprocess.run([*tool, "version", "--short"], capture_output=True, text=True, check=False).stdout
        if version.strip() == "dev" or [int(number) for number in re.findall(r"\d+", version)] >= [2, 30]:
            return tool
    pytest.skip("needs Docker Compose 2.30, for `format: raw`")


def test_our_reader_gives_the_variables(project: pathlib.Path) -> None:
    assert variables_of_program(project, str(project / "bin")) == EXPECTED


def test_compose_gives_the_same(project: pathlib.Path) -> None:
    done = subprocess.run([*installed_compose(), *OPTIONS.split(), "config", "--format", "json"], cwd=project,
                          env={"PATH": os.environ["PATH"], "HOME": os.environ.get("HOME", ""), "GIVEN": "a$b"},
                          capture_output=True, text=True, check=True)
    variables = json.loads(done.stdout)["services"]["app"]["environment"]
    assert {name: value.replace("$$", "$") for name, value in variables.items()} == EXPECTED
    assert variables_of_program(project, os.environ["PATH"]) == EXPECTED


def test_an_installed_compose_has_the_last_word(project: pathlib.Path) -> None:
    tool = project / "bin/docker-compose"
    tool.write_text(f"""#!{sys.executable}
import json, os
print(json.dumps({{"services": {{"app": {{"environment": {{"BOTH": "its $$own " + os.environ.get("WHO", "alone")}}}}}}}}))
""")
    tool.chmod(0o755)
    assert variables_of_program(project, str(project / "bin")) == {**EXPECTED, "BOTH": "its $own alone"}
