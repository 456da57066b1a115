"""What only the static site has: the simulator as WebAssembly. It needs $LOGQUAKE_SITE."""
import gzip
import os
import pathlib

import pytest
from playground import ROOT, Page, ask_simulator

pytestmark = pytest.mark.skipif("LOGQUAKE_SITE" not in os.environ, reason="./playground builds the site")

LESSONS = sorted(path.stem for path in (ROOT / "scenarios/lessons").glob("*.toml"))
LIBRARY = sorted(path.stem for path in (ROOT / "scenarios/library").glob("*.toml") if path.stem != "exam")


@pytest.fixture(scope="module")
def worker(chromium: Page, address: str) -> Page:
    chromium.visit(address + "#lessons")
    return chromium


@pytest.mark.parametrize("name", LESSONS + LIBRARY)
def test_has_the_native_fingerprint(worker: Page, native_address: str, name: str) -> None:
    request = {"call": "fingerprint", "name": name, "seed": 1}
    native = ask_simulator(native_address, "fingerprint", name=name, seed=1)
    if name not in LESSONS and "starts no program" in str(native.get("error")):
        pytest.skip("it needs a process or a journal")
    if name not in LESSONS and "\n[retriable_faults]" in (ROOT / f"scenarios/library/{name}.toml").read_text():
        pytest.skip("that table belongs to the system of users' programs")
    assert "fingerprint" in native
    assert worker.ask_worker(request) == native


def test_an_older_browser_gets_recorded_lessons(chromium: Page, address: str) -> None:
    script = chromium.command("Page.addScriptToEvaluateOnNewDocument", source="delete WebAssembly.Suspending")
    chromium.visit(address)
    chromium.command("Page.removeScriptToEvaluateOnNewDocument", **script)
    chromium.wait_for("#old-browser", "Chrome or Edge 137")
    for selector in ('a[href="#lesson=7"]', '[name="answer"]', "#predict"):
        chromium.click(selector)
    for station in range(1, 5):
        chromium.click("#next-station")
        chromium.wait_for(f"#stations li:nth-child({station})")
    chromium.wait_for(".lost-records")
    chromium.click("#result")
    chromium.click("#solution")
    chromium.wait_for("#cost .warn", "median write latency")
    assert not chromium.texts(".lost-records")


def test_the_playground_has_at_most_seven_megabytes_with_gzip() -> None:
    site = pathlib.Path(os.environ["LOGQUAKE_SITE"])
    files = [path for path in site.rglob("*") if path.is_file() and not path.is_relative_to(site / "manual")]
    assert sum(len(gzip.compress(path.read_bytes())) for path in files) < 7_000_000
