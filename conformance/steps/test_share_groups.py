"""librdkafka's share consumer as a program. It is here because this folder's environment has the latest librdkafka."""
import json
import os
import shutil
import sys

import pytest
from conftest import HERE, LOGQUAKE, run

import logquake

KILLED_LEADER = 'fault=[{ at = "9s", process_crash = { node = "leader-of:jobs-0" } }]'
# The workers cannot write for a while, and die meanwhile.
KILLED_WORKER = """fault=[
    { at = "9s", invoke = { action = "fail-requests", argument = "Produce error=NOT_ENOUGH_REPLICAS topic=results for=4s" } },
    { at = "12s", process_crash = { node = "all worker" } }]"""

SERVICE = """
topic = [{{ name = "jobs" }}, {{ name = "results" }}]
[cluster]
properties = "default.replication.factor=3\\nmin.insync.replicas=2"
[[program]]
name = "worker"
command = {command}
copies = 1
[test]
samples = ['jobs={{"id": 1}}']
"""


@pytest.fixture
def result_of(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", os.path.dirname(sys.executable), prepend=os.pathsep)
    for name in ("share_worker.py", "share_worker.toml"):
        shutil.copy(HERE / name, tmp_path)

    def result(*sets):
        words = [word for each in sets for word in ("--set", each)]
        done = run(LOGQUAKE, "run", "share_worker.toml", "--seed", "1", "--allow-programs", "--no-experiments", "--format", "json", *words)
        return json.loads(done.stdout)

    return result


def test_a_worker_loses_nothing_when_the_leader_is_killed(result_of):
    result = result_of(KILLED_LEADER)
    assert result["verdict"] == "passed"
    assert [(each["total"], each["delivered"]) for each in result["flows"] if each["to"] == "share group workers"] == [(40, 40)]


def test_a_killed_worker_loses_only_what_it_accepted_first(result_of):
    assert result_of(KILLED_WORKER)["verdict"] == "passed"
    result = result_of(KILLED_WORKER, 'program.0.command=["python3", "share_worker.py", "accepts-first"]')
    assert result["verdict"] == "violated"
    assert "share group workers accepted them" in result["violations"][0]["message"]


@pytest.mark.parametrize(("arguments", "verdict"), [([], "passed"), (["accepts-first"], "violated")])
def test_the_service_test_finds_an_early_accept(result_of, tmp_path, arguments, verdict):
    (tmp_path / "service.toml").write_text(SERVICE.format(command=json.dumps(["python3", "share_worker.py", *arguments])))
    done = run(LOGQUAKE, "test", "service.toml", "--allow-programs", "--seeds", "1..1", "--format", "json")
    result = json.loads(done.stdout)
    assert result["verdict"] == verdict, done.stdout
    assert {each["cure"].partition(":")[0] for each in result["findings"]} == {"accept the record later" for _ in arguments}


def test_the_test_takes_the_steps_of_a_share_group(tmp_path):
    shutil.copy(HERE / "share_steps.toml", tmp_path)
    with logquake.SteppedRun(tmp_path / "share_steps.toml", seed=1) as stepped:
        stepped.produce("jobs", value="first")
        assert [each.value for each in stepped.consume("workers").records] == ["first"]
        assert stepped.acknowledge("workers", "jobs-0", 0, "release") and stepped.commit("workers")
        record, = stepped.state().share_groups["workers"].partitions["jobs-0"].records
        assert (record.state, record.deliveries) == ("available", 1)
