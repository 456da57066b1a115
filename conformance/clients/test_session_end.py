"""Ways in which a served session ends."""
import json
import os
import pathlib
import signal
import subprocess

import logquake
from conftest import run_logquake


def test_a_hangup_leaves_a_verdict(tmp_path: pathlib.Path) -> None:
    words = [os.environ["LOGQUAKE"], "serve", "--ports", "free", "--format", "json", "--out", str(tmp_path)]
    with subprocess.Popen(words, stdout=subprocess.PIPE, preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_DFL)) as served:
        assert served.stdout is not None
        run_logquake("ctl", "--at", json.loads(served.stdout.readline())["control"], "pause", "broker-1")
        served.send_signal(signal.SIGHUP)
        served.communicate()
    assert served.returncode == 0
    assert json.loads((tmp_path / "verdict.json").read_text())["verdict"] == "passed"


def test_the_fixture_does_not_wait_for_forked_children(tmp_path: pathlib.Path) -> None:
    with logquake.start(out=tmp_path) as platform:
        platform.ctl("pause broker-1")
        gate, release = os.pipe()
        child = os.fork()
        if child == 0:
            os.close(release)
            os.read(gate, 1)
            os._exit(0)
        try:
            assert platform.end().passed
        finally:
            os.close(gate)
            os.close(release)
            os.waitpid(child, 0)
