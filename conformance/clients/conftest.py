"""What the tests of this folder share. $LOGQUAKE names the program; without it, it is the release build's."""
import json
import os
import pathlib
import subprocess
import sys

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[2]
os.environ.setdefault("LOGQUAKE", str(ROOT / "build/release/bin/logquake"))
sys.path.insert(0, str(ROOT / "fixtures/python"))

import logquake  # noqa: E402
from terminal import FETCHED  # noqa: E402


def pytest_addoption(parser):
    parser.addoption("--all", action="store_true", help="also the clients that Maven, npm and pip fetch")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "fetched: runs only with --all")


def pytest_collection_modifyitems(config, items):
    if not config.getoption("--all"):
        items[:] = [item for item in items
                    if not item.get_closest_marker("fetched") and not any(f"[{name}]" in item.name for name in FETCHED)]


def run_logquake(*words, **options):
    return subprocess.run([os.environ["LOGQUAKE"], *map(os.fspath, words)], capture_output=True, text=True, **options)


@pytest.fixture
def serve(tmp_path):
    """Starts a platform. Whatever the test did to it, it must pass and come back bit for bit from its journal."""
    started = []

    def start(*arguments, replays=True, **options):
        started.append((logquake.start(*arguments, out=tmp_path / f"session-{len(started)}", **options), replays))
        return started[-1][0]

    yield start
    verdicts = [platform.end() for platform, _ in started]
    for (platform, replays), verdict in zip(started, verdicts):
        assert verdict.passed, str(verdict)
        if replays:
            again = run_logquake("replay", platform.addresses["session"], "--format", "json", "--keep", "info", "--page", "small",
                                 "--out", tmp_path / "again")
            assert json.loads(again.stdout)["fingerprint"] == verdict.report["fingerprint"], again.stderr
