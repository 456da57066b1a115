"""`setup` and `confirm`. Only the release test needs Java and Maven."""
import json
import pathlib

import jsonschema
import pytest
from conftest import ROOT, Cli

STORY = ROOT / "conformance/faults/stories/one-power.toml"


@pytest.fixture(autouse=True)
def cache(tmp_path: pathlib.Path, monkeypatch: pytest.MonkeyPatch) -> pathlib.Path:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    return tmp_path / "cache/logquake/real-kafka"


def test_without_an_installation_one_message_says_what_to_do(cli: Cli, cache: pathlib.Path) -> None:
    real = ("run", STORY, "--set", "cluster.runtime=real")
    assert "--allow-programs" in cli(*real, code=4).stderr
    for command in (("confirm", STORY), ("advise", STORY, "--confirm"), (*real, "--allow-programs")):
        assert "run `logquake setup`" in cli(*command, code=4).stderr
    assert not cache.exists()


def test_setup_without_java_installs_nothing(cli: Cli, cache: pathlib.Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("JAVA_HOME", "/nowhere")
    assert "Java 17" in cli("setup", code=4).stderr
    assert not cache.exists()


@pytest.mark.release
def test_real_kafka_loses_unsynced_records_and_the_run_repeats(cli: Cli, tmp_path: pathlib.Path) -> None:
    cli("setup", code=0)
    result = json.loads(cli("confirm", STORY, "--out", "c", "--format", "json", code=0).stdout)
    assert {each["harm"]["kind"] for each in result["findings"] if each["result"] == "confirmed"} == {"loss"}
    jsonschema.validate(result, json.loads(cli("schema", "confirm").stdout))
    real = result["runs"][0]
    cli("run", "c/real.toml", "--seed", real["seed"], "--allow-programs", "--out", "r", code=0)
    assert json.loads((tmp_path / "r/result.json").read_text())["fingerprint"] == real["fingerprint"]
