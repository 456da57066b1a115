"""The playground's page on a served platform, in Chromium."""
import pathlib
import sys
from collections.abc import Callable, Iterator

import pytest
from conftest import ROOT
from terminal import Terminal

import logquake

sys.path.insert(0, str(ROOT / "conformance/playground"))
from playground import Page

Serve = Callable[..., logquake.Platform]


@pytest.fixture(scope="module")
def page() -> Iterator[Page]:
    opened = Page()
    yield opened
    opened.close()


@pytest.mark.parametrize("width", [1440, 390])
def test_shows_real_clients_and_injects_faults(serve: Serve, page: Page, width: int, tmp_path: pathlib.Path) -> None:
    """`serve` then replays the session without a page, and expects the same fingerprint."""
    platform = serve(speed="10x")
    page.resize(width, 900)
    page.driver.get(platform.addresses["control"])
    page.wait_for('#verdict[data-name="no-data"]')
    page.wait_for('.network [data-node="broker-1"]')
    assert not page.texts(".link.cut, .node.down")
    with Terminal(platform.addresses, tmp_path) as terminal:
        terminal.run("seq 5 | kcat -b $KAFKA -P -t orders")
        page.wait_for(".watermark", "high watermark 5")
        terminal.run("kcat -b $KAFKA -G '<img src=x>' -X auto.offset.reset=earliest -c 5 -q orders; seq 2 | kcat -b $KAFKA -P -t orders")
        terminal.run("mariadb $LOGIN -e 'create table mydb.t (id int); insert into mydb.t values (1), (2), (3)'")
    page.click('button[data-subject="groups"]')
    page.wait_for(".groups", "(?s)<img src=x>.*committed 5.*lag 2")
    page.wait_for('[data-title="Totals"] tr', "rows written3")
    page.wait_for("#verdict:not(.green)", "No violation, data loss or duplicates")

    page.click('.network [data-node="broker-1"]')
    page.click("#cut summary")
    page.click('#cut [data-other="zookeeper-1"]')
    page.wait_for(".cuts", "broker-1 ↔ zookeeper-1")
    for server in ("zookeeper-2", "zookeeper-3"):
        platform.ctl(f"cut broker-1 {server}")
    page.wait_for("#tables tr.bad", "broker-1.*not in the cluster")
    assert not page.texts("img")
    assert page.run("return document.documentElement.scrollWidth") <= width
    page.save(f"served-{width}")

    page.click('[data-step="kill"]')
    page.wait_for('.down[data-node="broker-1"]')
    page.click('[data-step="heal"]')
    platform.wait("health of broker-1 = ok")
    platform.end()
    page.wait_for("#verdict.green", "Final verdictPassed")
    assert not page.messages()


@pytest.mark.parametrize("forbid", [[], ["loss"]])
def test_shows_data_loss(page: Page, forbid: list[str], tmp_path: pathlib.Path) -> None:
    # However slow the test is, the followers stay in the ISR, so that one of them takes over.
    settings = {"cluster.properties/replica.lag.time.max.ms": 600_000}
    platform = logquake.start(forbid=forbid, settings=settings, speed="5x", out=tmp_path / "session")
    with platform, Terminal(platform.addresses, tmp_path) as terminal:
        page.resize(1440, 900)
        page.driver.get(platform.addresses["control"])
        terminal.run("echo first | kcat -b $KAFKA -P -t t")
        leader = platform.wait("leader of t-0 != none").split()[-1]
        for other in sorted({"broker-1", "broker-2", "broker-3"} - {leader}):
            platform.ctl(f"cut {leader} {other}")
        terminal.run(f"echo second | kcat -b 127.0.0.1:{platform.addresses['machines'][leader]['port']} -P -t t -X acks=1")
        platform.ctl(f"kill {leader}")
        if forbid:
            page.wait_for("#verdict.red", "Final verdictAn invariant is violated.*acks=1")
        else:
            page.wait_for("#verdict.red", "so far.*Data loss: 1 of 2 acknowledged records.*acks=1")
            page.save("loss")
            platform.end()
            page.wait_for("#verdict.red", "Final verdict.*Data loss")
