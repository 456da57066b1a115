"""Each kind of component has typed settings, so `advise` fixes its mistakes without the catalogue."""
import json
import subprocess
from pathlib import Path

import pytest
from results import HERE, LOGQUAKE


def parts(*names: str) -> str:
    return "".join((HERE / "parts" / f"{name}.toml").read_text() for name in names)


SEARCH_SINK = """
[[connector]]
json = "name=search\\nconnector.class=io.confluent.connect.elasticsearch.ElasticsearchSinkConnector\\ntopics=shop-items"
"""
UNSYNCED_ENSEMBLE = """
zookeeper = { servers = 3, zoo_cfg = "forceSync=no" }
workload = [{ type = "counter", every = "100ms" }]
fault = [{ at = "4s", power_loss = { nodes = "all zookeeper", fate = "lost" } }, { at = "5s", heal_all = {} }]
expect = [{ checker = "zookeeper-committed" }]
"""
TWO_TIME_ZONES = (HERE.parents[1] / "scenarios/library/tables-wrong-time-zone.toml").read_text().split('length = "20s"')[1]
MISTAKES = {
    "connector.1.json/key.ignore=true": parts("cluster", "polled-table") + SEARCH_SINK,
    "connector.0.json/db.timezone=UTC": TWO_TIME_ZONES,
    'queue.0.message_ttl="10000ms"': parts("mail-queue").replace("bindings", 'message_ttl = "1s"\nbindings') + 'after = "4s"\n',
    'workload.1.ack="manual"': parts("mail-queue") + 'ack = "auto"\n[[fault]]\nat = "3s"\nprocess_crash.node = "receiver-1"\n',
    "zookeeper.zoo_cfg/forceSync=yes": UNSYNCED_ENSEMBLE,
}


@pytest.mark.parametrize("cure", MISTAKES)
def test_a_sweep_finds_the_setting(tmp_path: Path, cure: str) -> None:
    (tmp_path / "s.toml").write_text('length = "10s"\nfaults.mix = []\n' + MISTAKES[cure])
    command = [LOGQUAKE, "advise", "s.toml", "--seeds", "1..2", "--no-catalogue", "--no-matrix", "--format", "json"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.stdout, done.stderr
    assert cure in [change["set"] for fix in json.loads(done.stdout)["fixes"] for change in fix["changes"]]
