"""`setup` and `confirm`. Only the release tests need Java and Maven."""
import json
import os
import pathlib
import signal
import subprocess
import tarfile

import jsonschema
import pytest
from conftest import ROOT, Cli

import logquake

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


@pytest.fixture
def installed(cache: pathlib.Path) -> pathlib.Path:
    """An installation whose Java only writes a file and three log entries."""
    cache.mkdir(parents=True)
    (cache / "versions.properties").write_text("kafka=4.3.1\nconnectors=\n")
    (cache / "java").write_text("#!/bin/sh\necho kept >/data/file\n"
                                "for level in INFO WARN ERROR; do echo $level entry >&2; done\n")
    (cache / "java").chmod(0o755)
    return cache


def run_on_installed(cli: Cli, *options: str, code: int = 2) -> subprocess.CompletedProcess[str]:
    return cli("run", STORY, "--set", "cluster.runtime=real", "--allow-programs", "--format", "json", "--out", "r",
               *options, code=code)


def test_a_killed_setup_leaves_the_installation_in_use(cli: Cli, installed: pathlib.Path, tmp_path: pathlib.Path) -> None:
    tools = tmp_path / "bin"
    tools.mkdir()
    (tools / "java").write_text("#!/bin/sh\necho 'openjdk version \"17\"'\n")
    (tools / "mvn").write_text("#!/bin/sh\nsleep 600\n")
    for tool in tools.iterdir():
        tool.chmod(0o755)
    environment = os.environ | {"JAVA_HOME": str(tmp_path), "PATH": f"{tools}:{os.environ['PATH']}"}
    with subprocess.Popen([os.environ["LOGQUAKE"], "setup"], env=environment, stderr=subprocess.PIPE,
                          start_new_session=True) as setup:
        assert setup.stderr and b"Fetching" in setup.stderr.readline()
        os.killpg(setup.pid, signal.SIGTERM)

    assert setup.returncode == -signal.SIGTERM
    assert json.loads(run_on_installed(cli).stdout)["environment"]["kafka"] == "4.3.1"
    installed.rename(f"{installed}.previous")  # as between the two renames at its end
    assert json.loads(run_on_installed(cli).stdout)["environment"]["kafka"] == "4.3.1"


def test_a_scenario_gets_only_the_release_that_it_names(cli: Cli, installed: pathlib.Path) -> None:
    run_on_installed(cli, "--set", "cluster.release=4.3.1")
    assert "setup --kafka-version 3.9.1" in run_on_installed(cli, "--set", "cluster.release=3.9.1", code=4).stderr
    assert "dots and hyphens" in run_on_installed(cli, "--set", "cluster.release=a/../b", code=4).stderr
    (installed.rename(installed.with_name("kafka-3.9.1")) / "versions.properties").write_text("kafka=3.9.1\n")
    assert 'version = "3.9"' in run_on_installed(cli, "--set", "cluster.release=3.9.1", code=4).stderr
    run_on_installed(cli, "--set", "cluster.release=3.9.1", "--set", "cluster.version=3.7", "--set", "cluster.quorum=kraft")
    assert "from 3.7 on" in cli("setup", "--kafka-version", "3.6.2", code=4).stderr
    assert "from 2.7 on" in cli("setup", "--debezium-version", "2.7", code=4).stderr


def test_client_api_is_refused_on_real_brokers(cli: Cli) -> None:
    refused = cli("check", ROOT / "examples/clients/producer.toml", "--set", "cluster.runtime=real", code=4)
    assert "client-api needs modelled brokers" in refused.stderr


@pytest.mark.parametrize(("stated", "chosen"), [("3.7", "3.7.0"), ('"3.7"', "3.7.0"), ("3.6", "3.6.1"), ("3.3", "3.6.1")])
def test_the_workers_debezium_chooses_a_release(cli: Cli, installed: pathlib.Path, stated: str, chosen: str) -> None:
    (installed / "versions.properties").write_text("kafka=4.3.1\nconnectors=Debezium 3.6.1\n")
    added = installed.with_name("debezium-3.7.0")
    added.mkdir()
    (added / "versions.properties").write_text("kafka=\nconnectors=Debezium 3.7.0\n")

    run = run_on_installed(cli, "--set", "connect.runtime=real", "--set", f"connect.debezium={stated}")

    assert json.loads(run.stdout)["environment"]["connectors"] == f"Debezium {chosen}"
    assert ("the real workers run Debezium 3.6.1" in run.stderr) == (stated == "3.3")


@pytest.mark.usefixtures("installed")
def test_logs_are_kept_and_disks_exported(cli: Cli, tmp_path: pathlib.Path) -> None:
    run_on_installed(cli, "--export-disks", "disks")
    log, trace = ((tmp_path / "r" / name).read_text() for name in ("servers.log", "trace.jsonl"))
    assert "broker-1 INFO entry" in log
    assert "ERROR entry" in trace and "WARN entry" not in trace
    with tarfile.open(tmp_path / "disks/broker-1.tar") as disk:
        assert disk.getmember("data/file").size == len("kept\n")
    assert "empty folder" in run_on_installed(cli, "--export-disks", "disks", code=4).stderr

    run_on_installed(cli, "--set", "cluster.log_level=info")
    assert (tmp_path / "r/servers.log").read_text() == log
    assert "INFO entry" in (tmp_path / "r/trace.jsonl").read_text()


@pytest.mark.release
@pytest.mark.parametrize(("release", "clauses"), [("4.3.1", ["K-INV-91"]), ("4.2.1", [])])
def test_kafka_20734(cli: Cli, tmp_path: pathlib.Path, release: str, clauses: list[str]) -> None:
    cli("setup", "--kafka-version", release, code=0)
    result = json.loads(cli("run", ROOT / "examples/kafka-20734.toml", "--set", f"cluster.release={release}",
                            "--allow-programs", "--check-determinism", "--format", "json", "--out", "r",
                            code=len(clauses)).stdout)
    assert [each["clause"] for each in result["violations"]] == clauses
    assert result["environment"]["start"] == "warm"
    assert ("WriteTxnMarkers" in (tmp_path / "r/messages.jsonl").read_text()) == (not clauses)


@pytest.mark.release
@pytest.mark.parametrize(("example", "causes", "clauses"), [("kafka-20742", ["share.auto.offset.reset=latest"], [""]),
                                                            ("kafka-pr-23074", [""], ["K-INV-100"])])
def test_a_share_group_meets_a_bug_that_4_4_has_fixed(cli: Cli, example: str, causes: list[str], clauses: list[str]) -> None:
    def run_on(release: str, code: int) -> tuple[list[str], list[str]]:
        cli("setup", "--kafka-version", release, code=0)
        result = json.loads(cli("run", ROOT / f"examples/{example}.toml", "--set", f"cluster.release={release}", "--allow-programs",
                                "--format", "json", code=code).stdout)
        return ([cause["allowed_by"] for flow in result["flows"] for cause in flow["causes"]],
                [each["clause"] for each in result["violations"]])

    assert run_on("4.3.1", 1) == (causes, clauses)
    assert run_on("4.4.0", 0) == ([], [])


@pytest.mark.release
def test_a_share_group_survives_a_real_leaders_crash(cli: Cli) -> None:
    cli("setup", code=0)
    result = json.loads(cli("run", "share-leader-failover", "--set", "cluster.runtime=real", "--allow-programs", "--format", "json",
                            code=0).stdout)
    flow, = (each for each in result["flows"] if each["to"] == "share group workers")
    assert flow["delivered"] + flow["duplicated"] == flow["total"] == 200


@pytest.mark.release
@pytest.mark.parametrize("option", ["delay", "hold"])
def test_a_real_broker_answers_late_and_the_producer_repeats_its_record(cli: Cli, tmp_path: pathlib.Path, option: str) -> None:
    cli("setup", code=0)
    (tmp_path / "late.toml").write_text(f"""
length = "10s"
cluster = {{ runtime = "real", brokers = 1 }}
topic = [{{ name = "orders" }}]
workload = [{{ type = "produce", topic = "orders", count = 1, properties = "enable.idempotence=false\\nrequest.timeout.ms=1000" }}]
fault = [{{ at = "0s", invoke = {{ action = "fail-requests", argument = "Produce {option}=3s" }} }}]
""")
    result = json.loads(cli("run", "late.toml", "--allow-programs", "--format", "json", code=0).stdout)
    assert result["flows"][0]["duplicated"] == 1


@pytest.mark.release
def test_kafkas_tools_use_a_served_share_group(cli: Cli, cache: pathlib.Path, tmp_path: pathlib.Path) -> None:
    cli("setup", code=0)
    (tmp_path / "served.toml").write_text('cluster.brokers = 3\ntopic = [{ name = "jobs" }]\n')
    jars = next(cache.rglob("kafka-tools-4*.jar")).parent
    with logquake.start(tmp_path / "served.toml", out=tmp_path / "session") as platform:
        def tool(name: str, words: str, lines: str = "") -> list[str]:
            command = ["java", "-cp", f"{jars}/*", f"org.apache.kafka.tools.{name}", "--bootstrap-server", platform.bootstrap_servers]
            return subprocess.run([*command, *words.split()], input=lines, capture_output=True, text=True, check=True).stdout.split()

        groups = "consumer.group.ShareGroupCommand"
        tool("ConsoleProducer", "--topic jobs", "a\nb\n")
        tool(groups, "--reset-offsets --group workers --topic jobs --to-earliest --execute")
        assert tool("consumer.ConsoleShareConsumer", "--topic jobs --group workers --max-messages 2") == ["a", "b"]
        assert tool(groups, "--list --state")[2:] == ["workers", "Empty"]
        assert tool(groups, "--describe --group workers")[-1] == "0"  # the lag
        assert tool(groups, "--delete-offsets --group workers --topic jobs")[-1] == "Successful"
        tool(groups, "--delete --group workers")
        assert tool(groups, "--list") == []


@pytest.mark.release
def test_real_kafka_loses_unsynced_records_and_the_run_repeats(cli: Cli, tmp_path: pathlib.Path) -> None:
    cli("setup", code=0)
    result = json.loads(cli("confirm", STORY, "--out", "c", "--format", "json", code=0).stdout)
    assert {each["harm"]["kind"] for each in result["findings"] if each["result"] == "confirmed"} == {"loss"}
    jsonschema.validate(result, json.loads(cli("schema", "confirm").stdout))
    real = result["runs"][0]
    cli("run", "c/real.toml", "--seed", real["seed"], "--allow-programs", "--out", "r", code=0)
    assert json.loads((tmp_path / "r/result.json").read_text())["fingerprint"] == real["fingerprint"]
