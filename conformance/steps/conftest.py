"""Shared fixtures. $LOGQUAKE names the program under test; the default is the release build's."""
import json
import os
import pathlib
import shutil
import subprocess
import sys

import pytest

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
LOGQUAKE = pathlib.Path(os.environ.setdefault("LOGQUAKE", str(ROOT / "build/release/bin/logquake")))
sys.path.insert(0, str(ROOT / "fixtures/python"))

collect_ignore = ["handlers"]

# The example, what must not happen in it, and the cause that its shrunk failure names.
MISTAKES = [("acks", "loss", "(acks=1)"), ("min-isr", "loss", "(min.insync.replicas=1)"),
            ("auto-commit", "loss", "(enable.auto.commit=true)"), ("incrementing", "divergence", "(mode=incrementing)")]


def run(*words, **options):
    command = [os.fspath(each) for each in words]
    return subprocess.run(command, capture_output=True, text=True, timeout=900, check=False, **options)


def replayed_fingerprint(name):
    return json.loads(run(LOGQUAKE, "replay", name, "--format", "json").stdout)["fingerprint"]


@pytest.fixture(autouse=True)
def in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def example(tmp_path):
    """A copy of examples/property-tests."""
    return shutil.copytree(ROOT / "examples/property-tests", tmp_path / "example")


@pytest.fixture
def released_example(tmp_path):
    """That example as release 0.6.0 had it."""
    shutil.unpack_archive(ROOT / "conformance/released/examples-0.6.0.tar.gz", tmp_path / "released")
    return tmp_path / "released/property-tests"


@pytest.fixture
def fingerprint_in_cpp():
    """Of steps.txt on the example's scenario, with seed 5."""
    done = run(LOGQUAKE.with_name("promises_test"), "--gtest_filter=SteppedRuns.PlayTheStepsOfTheOtherLanguages",
               "--gtest_output=json:cpp.json")
    assert done.returncode == 0, done.stdout
    return json.loads(pathlib.Path("cpp.json").read_text())["testsuites"][0]["testsuite"][0]["fingerprint"]
