"""What a student does in the playground. The first three tests use clicks alone."""
import json
import os
import pathlib
import subprocess
import urllib.error
import urllib.request

import pytest
from playground import ROOT, Page, browser
from selenium.webdriver import Keys

BROKERS = {"broker-1", "broker-2", "broker-3"}


def lose_a_record(page: Page) -> str:
    page.play_for(2)
    leader = page.attribute(".ring .leads", "data-node")
    for follower in BROKERS - {leader}:
        page.click(f'[data-link="{" ".join(sorted([leader, follower]))}"]')
    page.play_for(1.2)
    page.inject("kill", leader)
    page.set_playing(True)
    page.wait_for('#verdict [data-harm="loss"]', r"(?s)acknowledged records? w\w+ lost.*acks=1.*acks=all")
    page.set_playing(False)
    return leader


def rewind_to_start(page: Page) -> None:
    browser.Browser.click(page, "#time", 2, 14)
    page.wait_for("#past")


def enter(page: Page, line: str) -> None:
    page.type("#command", line + Keys.ENTER)


def test_acks_1_loses_a_record_and_acks_all_does_not(page: Page) -> None:
    leader = lose_a_record(page)
    page.wait_for(".lost-records", "offsets")
    page.wait_for(f'[data-replica="{leader}"] .doomed')
    page.click('[data-step="heal"]')
    page.set_playing(True)
    page.wait_for(f'[data-replica="{leader}"] .ghost')

    rewind_to_start(page)
    assert not page.texts(".lost-records, .ring .down")
    page.click('[data-set="acks=all"]')
    page.wait_for('[data-set="acks=all"][aria-pressed="true"]')
    page.wait_for('#comparison [data-measure="lost"]', r"[1-9]\d*0$")
    page.wait_for('#comparison .warn[data-measure="seconds_without_writes"]')
    page.wait_for(f'.ring .down[data-node="{leader}"]')  # the same faults
    page.wait_for(".replication .facts", "leader epoch 1")
    page.click("#finish")
    page.wait_for("#verdict.amber", r"Final verdictPassed, but writes were unavailable for \d+ s")
    assert not page.texts(".lost-records")


@pytest.mark.parametrize("preset, majority, minority", [("zookeeper", "3 of 5", "2 of 5"), ("kraft", "2 of 3", "1 of 3")])
def test_the_majority_of_a_split_quorum_elects_a_leader(page: Page, preset: str, majority: str, minority: str) -> None:
    page.choose(preset)
    leader = page.attribute(".ring .leads", "data-node")
    if preset == "kraft":
        page.inject("isolate", leader)
    else:
        page.click(f'.network [data-node="{leader}"]')
        page.click("#split summary")
        page.click('#split [value^="zookeeper"]')
        page.click('#split [value="client-1"]')
        page.click("#split button")
        page.wait_for('[data-side="1"]', f"client-1.*{leader}")

    page.wait_for(".majority .side-title", majority)
    page.wait_for(".minority .side-title", minority)
    page.wait_for(".majority .leads")
    page.wait_for(f'.minority [data-voter="{leader}"]', "electing|pre-vote")


def test_a_jdbc_source_misses_an_update_that_debezium_catches(page: Page) -> None:
    page.choose("jdbc-and-cdc")
    page.wait_for('[data-name="copy.polled"] [data-key="1"]:not(.waiting)', "placed")
    page.click(".examples button")

    page.wait_for('[data-name="copy.captured"] [data-key="1"]', "paid$")
    page.wait_for('[data-name="copy.polled"] .wrong[data-key="1"]', "placed.*stale")
    page.wait_for("#verdict", "mode=incrementing")
    page.set_playing(False)
    page.click('[data-name="shop.orders"] [data-key="1"]')
    assert len(page.texts('.card:has([aria-pressed="true"])')) == 7


def test_a_group_rebalances_and_reads_again(page: Page) -> None:
    page.choose("groups")
    page.set_speed(1)
    page.wait_for('.member:has([data-node="consumer-2"]) .read')
    page.inject("kill", "consumer-2")
    page.set_speed(4)
    page.wait_for(".groups", "until its session expires")
    page.wait_for(".groups .side-title", "generation 2 · stable")
    assert not page.texts('.groups [data-node="consumer-2"]')
    page.wait_for(".repeated-records")
    page.set_speed(20)
    page.play_for(60)
    assert page.texts(".cell.repeated")
    page.click(".unpin")
    assert not page.texts(".cell.repeated")


def test_an_outage_shows_while_it_lasts(page: Page) -> None:
    page.click('[data-set="acks=all"]')
    page.click('[data-set="min.insync.replicas=3"]')
    page.wait_for('[data-set="min.insync.replicas=3"][aria-pressed="true"]')
    page.inject("kill", "broker-1")
    page.set_speed(20)
    page.wait_for(".sends .card-error", "NOT_ENOUGH_REPLICAS")
    page.wait_for("#verdict.amber", "Outage: writes have waited or failed")
    page.wait_for(".sends .wrong", "failed")
    page.wait_for('[data-metric="failed_sends"]')
    page.wait_for(".event-list .times")


def test_a_zone_fails_by_a_click_and_a_third_zone_helps(page: Page) -> None:
    page.choose("zones")
    page.click('[data-zone="zone-1"]')
    page.click('.faults [data-step="power-off"]')
    page.set_speed(20)
    page.wait_for("#verdict.amber", r"Outage: writes have waited or failed for [6-9]\d s")
    page.click('[data-set="zones=3"]')
    page.wait_for('#comparison [data-measure="seconds_without_writes"]')
    before, after = map(int, page.texts('#comparison [data-measure="seconds_without_writes"] td'))
    assert after < 35 < before


def test_next_event_goes_from_a_kill_to_the_election(page: Page) -> None:
    page.play_for(2)
    page.inject("kill", page.attribute(".ring .leads", "data-node"))
    for _ in range(3):
        page.click("#next-event")
        page.wait_until_idle()
    page.wait_for(".replication .facts", "leader epoch 1", 1)


def test_a_smaller_ensemble_does_not_lose_the_split(page: Page) -> None:
    page.choose("zookeeper")
    page.click(".ring .leads")
    for selector in ("#split summary", '#split [value^="zookeeper"]', "#split button"):
        page.click(selector)
    page.wait_for(".minority .leads")
    page.click('[data-set="servers=3"]')
    page.wait_for(".majority:has(.leads) .side-title", "2 of 3")
    page.click('[data-set="servers=5"]')
    page.wait_for(".minority:has(.leads) .side-title", "2 of 5")


def test_an_action_in_the_past_replaces_the_future(page: Page) -> None:
    page.play_for(2)
    page.inject("kill", "producer-1")
    page.play_for(1)
    rewind_to_start(page)
    page.inject("pause", "broker-1")
    page.wait_for('.ring .frozen[data-node="broker-1"]')
    page.play_for(3)
    assert len(page.texts(".fault-marks span")) == 1
    assert not page.texts(".ring .down")


def test_the_console_follows_a_jdbc_tutorial(page: Page) -> None:
    page.choose("empty")
    enter(page, "select * from users;")
    page.wait_for("#output .bad", "ERROR 1146")
    for number, answer in enumerate(["Query OK, 1 row", "(?s)^Query OK, 0 rows", '"name":"my-source"', '"name":"my-sink"', "1 row affected"], 1):
        page.click(f".examples button:nth-child({number})")
        page.wait_for("#output span:not(.soft)", answer)
    page.wait_for('[data-name="mydb.my_topic_users"] .item', "Ann$")
    enter(page, r".\bin\windows\kafka-console-producer.bat --bootstrap-server localhost:9092 --topic notes")
    enter(page, "<img src=x>")
    page.wait_for("#output span:not(.soft)", "<img src=x>")
    page.click("#interrupt")
    enter(page, "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic notes --from-beginning --max-messages 1")
    page.wait_for("#output", "<img src=x>\nProcessed a total of 1")
    assert not page.texts("img")


def test_the_console_is_a_terminal_that_survives_a_reload(page: Page) -> None:
    def exchange(line: str, answer: str) -> None:
        earlier = len(page.texts("#output span:not(.soft)"))
        enter(page, line)
        page.wait_for(f"#output span:nth-of-type(n+{earlier + 1}):not(.soft)", answer)

    page.choose("empty")
    for line, answer in [("drop database test;", "OK"), ("mysql -u root -p", ""), ("create database shop;", "OK"), ("use shop;", "OK"),
                         ("use nothing;", "1049"), ("create table t(id int\nprimary key);", "OK"), ("start transaction;", "OK"),
                         ("insert into t values (1);", "OK"), ("rollback;", "OK"), ("select * from t;", "Empty set")]:
        exchange(line, answer)
    page.wait_for("#prompt", r"\[shop\]")
    exchange("exit", "")
    sink = {"connector.class": "io.confluent.connect.jdbc.JdbcSinkConnector", "connection.url": "jdbc:mysql://localhost:3306/shop",
            "connection.user": "root", "connection.password": "test1357", "topics": "notes"}
    exchange(f"cat > sink.json <<EOF\n{json.dumps({'name': 'filed', 'config': sink})}\nEOF", "")
    exchange('curl -X POST localhost:8083/connectors ^\n-H "Content-Type: application/json" -d @sink.json', '"name":"filed"')
    exchange(json.dumps({"name": "pasted", "config": sink}, indent=1), '"name":"pasted"')
    exchange("echo plain | $KAFKA_HOME/bin/kafka-console-producer.sh --bootstrap-server localhost:9092 --topic notes", "plain")
    page.wait_for('[data-name="notes"] .item', "plain")
    page.wait_for('.wrong[data-connector="pasted"]', "FAILED")
    exchange("bin/kafka-server-stop.sh", "broker-1")
    page.set_playing(False)
    page.wait_until_idle()
    shown = page.texts("#output, #now, .scene-main")

    page.driver.refresh()

    page.wait_for('.down[data-node="broker-1"]')
    page.wait_for("#output", "kafka-server-stop")
    assert page.texts("#output, #now, .scene-main") == shown
    page.type("#command", Keys.UP)
    assert page.run("return document.getElementById('command').value") == "bin/kafka-server-stop.sh"


def test_a_link_opens_at_the_instant_and_with_the_verdict_of_its_sender(page: Page) -> None:
    lose_a_record(page)
    page.click("#finish")
    fingerprint = page.wait_for("#fingerprint")
    rewind_to_start(page)
    shown = page.texts("#now, #verdict")
    page.click("#share")
    page.wait_for("dialog[open]")

    page.visit(page.run("return document.getElementById('link').value"))

    page.wait_for("#past")
    assert page.texts("#now, #verdict") == shown and "No violation" in shown[1]
    page.run("document.getElementById('time').focus()")
    page.press(Keys.END)
    page.wait_for("#fingerprint", fingerprint)


def test_a_link_and_an_export_replay_natively(page: Page, tmp_path: pathlib.Path) -> None:
    lose_a_record(page)
    page.click("#share")
    page.wait_for("dialog[open]")
    link = page.run("return document.getElementById('link').value")
    page.download("#export", tmp_path / "scenario.toml")

    page.visit(link)
    page.wait_for(".lost-records")
    page.click("#finish")
    fingerprint = page.wait_for("#fingerprint")
    for command in (["replay", link], ["run", "scenario.toml", "--no-experiments"]):
        done = subprocess.run([os.environ["LOGQUAKE"], *command, "--format", "json"], cwd=tmp_path, capture_output=True, check=False)
        assert (done.returncode, json.loads(done.stdout)["fingerprint"]) == (1, fingerprint)

    page.visit(link[:-20])
    page.wait_for("#notice", "cut off")
    page.wait_for(".ring .leads")


def test_a_lesson_gives_nothing_away_and_shows_the_cost(page: Page, address: str) -> None:
    page.click("#lessons")
    page.click('a[href="#lesson=7"]')
    page.click('[name="answer"][value="0"]')
    page.click("#predict")
    for station in range(1, 5):
        page.click("#next-station")
        page.wait_for(f"#stations li:nth-child({station})")
    assert "The answer is" not in page.wait_for("main")
    page.click("#result")
    page.wait_for("#question", "You said.*The answer is")
    assert "acks=all" not in page.wait_for("main") and not page.texts("#solution")

    page.type("#fix input", "0")
    page.click("#check")
    page.wait_for("#outcome", "Not solved yet")
    assert "acks=all" not in page.wait_for("main")
    page.type("#fix input", "all")
    page.click("#check")
    page.wait_for("#outcome", "passes with 10 seeds")
    page.wait_for("#cost .warn", "median write latency")
    page.wait_for("#why", "acks=all")

    page.visit(address + "#lessons")
    page.click("#language")
    page.wait_for("#progress", "^1/")
    page.wait_for('a[href="#lesson=7"]', "프로듀서.*해결")


def test_the_progress_and_a_link_of_release_0_6_0_open(page: Page, address: str) -> None:
    stored = ROOT / "conformance/released/stored/0.6.0"
    page.run("Object.assign(localStorage, arguments[0])", json.loads((stored / "browser-storage.json").read_text()))
    page.visit(address + "#lessons")
    page.wait_for('a[href="#lesson=7"] .good')
    page.visit(address + (stored / "link.txt").read_text().strip())
    page.wait_for(".lost-records")


def test_the_keyboard_is_enough(page: Page) -> None:
    def tab_to(selector: str, keys: str = Keys.TAB) -> None:
        for _ in range(200):
            if page.run("return document.activeElement.matches(arguments[0])", selector):
                return
            page.driver.switch_to.active_element.send_keys(keys)
        raise AssertionError(f"Tab does not reach {selector}")

    page.play_for(2)
    for selector in ('[data-link="broker-1 broker-2"]', '.ring [data-node="broker-2"]', '[data-step="kill"]'):
        tab_to(selector)
        page.press(Keys.ENTER)
    page.wait_for(".ring .down", "broker-2.*killed")
    page.wait_for(".link.cut")
    tab_to("#time", Keys.SHIFT + Keys.TAB)
    page.press(Keys.HOME)
    assert not page.texts(".ring .down, .link.cut")


@pytest.mark.parametrize("width, is_korean_and_dark", [(1366, False), (390, True)])
def test_every_picture_fits_and_is_accessible(page: Page, width: int, is_korean_and_dark: bool) -> None:
    page.resize(width, 768)
    if is_korean_and_dark:
        page.click("#language")
        page.click("#theme")
    for preset, drawn in (("zookeeper", ".voter .cell"), ("groups", ".assigned .cell"), ("jdbc-and-cdc", ".table .item"),
                          ("replication", ".log-row .cell")):
        page.choose(preset)
        page.wait_for(drawn)
        page.set_playing(False)
        page.run("document.getAnimations().forEach(each => each.finish())")
        assert page.run("return document.documentElement.scrollWidth") <= max(width, page.narrowest)
        assert not browser.axe.exists() or not page.broken_rules()


def test_a_report_shows_the_same_picture(chromium: Page, tmp_path: pathlib.Path) -> None:
    subprocess.run([os.environ["LOGQUAKE"], "run", "26-polling-or-log", "--no-experiments", "--out", tmp_path / "run"], check=False)
    assert chromium.open(tmp_path / "run/report.html") == "yes"
    chromium.click("#tab-scene")
    assert len(chromium.texts('[data-name="cdc.shop.orders"] .item')) == 3
    assert len(chromium.texts('[data-name="polled.orders"] .item')) == 1


@pytest.mark.parametrize(("milliseconds", "sides"), [(15000, ["3 of 5", "2 of 5"]), (26000, ["5 of 5"])])
def test_a_report_shows_a_split_while_it_lasts(chromium: Page, tmp_path: pathlib.Path, milliseconds: int, sides: list[str]) -> None:
    subprocess.run([os.environ["LOGQUAKE"], "run", "zookeeper-two-sites", "--out", tmp_path / "run"], check=True)
    assert chromium.open(tmp_path / "run/report.html", f"#t={milliseconds}") == "yes"
    chromium.click("#tab-scene")
    titles = chromium.texts(".side-title")
    assert len(titles) == len(sides)
    assert all(side in title for side, title in zip(sides, titles, strict=True))
    assert len(chromium.texts(".link.cut")) == (6 if len(sides) == 2 else 0)


@pytest.mark.parametrize("header", [{"Origin": "https://example.org"}, {"Host": "example.org"}])
def test_another_site_cannot_call_the_simulator(native_address: str, header: dict[str, str]) -> None:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    assert "logquake" in json.load(opener.open(native_address + "call", b'{"call":"hello"}'))
    with pytest.raises(urllib.error.HTTPError, match="403"):
        opener.open(urllib.request.Request(native_address + "call", b'{"call":"hello"}', header))
