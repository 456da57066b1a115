"""A student acts at random. After each action, the picture must agree with a second run of the same steps.

That run gives the state which property tests read, and its verdict. Neither comes from the picture's code.
$LOGQUAKE_SEED and $LOGQUAKE_ACTIONS choose other and longer sessions.
"""
import os
import random
import re
from typing import Any

import pytest
from playground import Page, ask_simulator, browser

PRESETS = ["replication", "zookeeper", "kraft", "zones", "groups", "jdbc-and-cdc", "empty"]
READ_PAGE = """
    const all = (selector, root = document) => [...root.querySelectorAll(selector)];
    const count = (selector, root) => Number((root ?? document).querySelector(selector)?.dataset.count ?? 0);
    const text = (selector, root = document) => root.querySelector(selector)?.textContent ?? "";
    return {
        nodes: Object.fromEntries(all(".network .node").map(each => [each.dataset.node, each.classList[1]])),
        partitions: all(".replication[data-partition]").map(each => ({
            name: each.dataset.partition, facts: all(".facts > span", each).map(fact => fact.textContent), watermark: text(".watermark", each),
            lost: count(".lost-records"), duplicated: count(".stored-twice"), has_lost_cell: all(".cell.lost:not(.copy), .cell.doomed").length > 0,
            replicas: Object.fromEntries(all("[data-replica]", each).map(row => [row.dataset.replica, {
                role: text(".node small", row),
                cells: all(".strip:not(.ghosts) [data-offset]", row).map(cell => [Number(cell.dataset.offset), text("small", cell)])}]))})),
        voters: Object.fromEntries(all("[data-voter]").map(each => [each.dataset.voter, [text(".node small", each), each.querySelector(".ballot").firstChild.data]])),
        groups: all("[data-group]").map(each => ({
            name: each.dataset.group,
            repeated: all(".repeated-records", each).reduce((sum, mark) => sum + Number(mark.dataset.count), 0),
            facts: Object.fromEntries(all("[data-partition]", each).map(row => [row.dataset.partition, all(".facts > span", row).map(fact => fact.textContent)]))})),
        connectors: Object.fromEntries(all("[data-connector]").map(each => [each.dataset.connector, text("em", each)])),
        tables: all(".table .card").map(card => ({
            name: card.dataset.name,
            rows: all(".item", card).map(row => ({key: row.dataset.key, text: text("span", row), flag: text("em", row), is_wrong: row.matches(".wrong")}))})),
    };
"""


def act(page: Page, choose: random.Random) -> None:
    def click_any(selector: str) -> None:
        if found := page.driver.find_elements("css selector", selector):
            page.run("arguments[0].click()", choose.choice(found))

    def fault() -> None:
        click_any(".network button.node, .network button.zone")
        page.settle()
        click_any(".faults [data-step]:enabled")

    def rewind() -> None:
        width = page.run("return document.getElementById('time').clientWidth")
        browser.Browser.click(page, "#time", choose.randrange(width // 3, width), 14)

    def reload() -> None:
        page.driver.refresh()
        page.set_speed(20)

    choose.choice([fault, fault, fault, lambda: click_any("button.link"), lambda: click_any(".examples button:enabled"),
                   lambda: click_any("[data-set]"), rewind, reload])()
    page.wait_until_idle()
    if choose.random() < 0.7 and not page.texts("#fingerprint"):
        page.play_for(choose.choice([1, 4, 15]))
    page.set_playing(False)
    page.wait_until_idle()


def check_partition(shown: Any, state: Any, flows: list[Any]) -> None:
    partition = state["partitions"][shown["name"]]
    assert shown["facts"][0] == (f"leader epoch {partition['leader_epoch']}" if partition["leader"] else "no leader")
    assert shown["facts"][1] == "ISR: " + (", ".join(sorted(partition["isr"])) or "–")
    assert int(shown["watermark"].split()[-1]) <= partition["high_watermark"]
    for node, replica in shown["replicas"].items():
        log = {record["offset"]: f"e{record['epoch']}" for record in partition["replicas"].get(node, {"log": []})["log"]}
        assert all(log.get(offset) == epoch for offset, epoch in replica["cells"]), node
        assert state["nodes"][node] != "up" or replica["role"] == "log not loaded yet" or (replica["role"] == "★ leader") == (node == partition["leader"])
    topic = shown["name"].rpartition("-")[0]
    if sum(name.startswith(topic + "-") for name in state["partitions"]) == 1:
        flow = next((each for each in flows if (each["from"], each["to"]) == ("producers", f"topic {topic}")), {"lost": 0, "duplicated": 0})
        assert (shown["lost"], shown["duplicated"]) == (flow["lost"], flow["duplicated"])
        assert flow["lost"] > 0 or not shown["has_lost_cell"]


def check_table(shown: Any, state: Any, flows: list[Any]) -> None:
    rows = {row.get("id"): row for row in state["tables"].get(shown["name"], [])}
    for row in shown["rows"]:
        if not row["flag"]:
            assert set(row["text"].split(" · ")[:2]) <= set(rows[row["key"]].values()), shown["name"]
    harmed = sum(flow["lost"] + flow["duplicated"] + flow["stale"] for flow in flows if flow["to"] == f"table {shown['name']}")
    marked = len({row["key"] for row in shown["rows"] if row["is_wrong"]})
    assert min(harmed, 5) <= marked <= harmed, shown["name"]


def check_tab(shown: Any, state: Any, flows: list[Any]) -> None:
    words = {"up": "up", "frozen": "paused", "down": "down", "off": "down"}
    assert {node: words[look] for node, look in shown["nodes"].items()} == {node: each for node, each in state["nodes"].items() if node != "operator-1"}
    for partition in shown["partitions"]:
        check_partition(partition, state, flows)
    for node, (role, epoch) in shown["voters"].items():
        member = state["quorum"].get(node)  # A scenario with only ZooKeeper has none.
        if member and state["nodes"][node] == "up" and member["role"] in ("leader", "follower"):
            assert (role.removeprefix("★ "), epoch) == (member["role"], f"epoch {member['epoch']}")
    for group in shown["groups"]:
        for name, facts in group["facts"].items():
            offset = state["groups"].get(group["name"], {"committed": {}})["committed"].get(name, -1)
            assert (f"committed {offset}" if offset >= 0 else "nothing committed") in facts
        assert group["repeated"] == sum(flow["duplicated"] for flow in flows if flow["to"] == f"group {group['name']}")
    for name, status in shown["connectors"].items():
        connector = state["connectors"][name]
        assert status == connector["state"] + (", task FAILED" if "FAILED" in connector["tasks"] else "")
    for table in shown["tables"]:
        check_table(table, state, flows)


def check(page: Page, oracle: str) -> None:
    setup = page.kept_run()["setup"]
    ask_simulator(oracle, "start", **setup, until_ns=int(page.attribute(".scene", "data-at")))
    state, verdict = ask_simulator(oracle, "state"), ask_simulator(oracle, "verdict")
    try:
        harms = page.run("return [...document.querySelectorAll('#verdict [data-harm]')].map(each => each.dataset.harm)")
        assert [harm for harm in harms if harm != "outage"] == [each["harm"] for each in verdict["harms"] if each["harm"] != "outage"]
        for tab in page.driver.find_elements("css selector", ".subjects button"):
            page.run("arguments[0].click()", tab)
            page.settle()
            check_tab(page.run(READ_PAGE), state, verdict["flows"])
    except AssertionError as error:
        page.save("disagreement")
        raise AssertionError(f"with {setup['set']} after {setup['steps']}") from error
    assert not page.texts("#failure")
    assert not re.search(r"undefined|NaN|\{\}", page.wait_for(".stage"))


@pytest.mark.parametrize("preset", PRESETS)
def test_every_mark_agrees_with_the_engine(page: Page, native_address: str, preset: str) -> None:
    choose = random.Random(os.environ.get("LOGQUAKE_SEED", "1") + preset)
    page.choose(preset)
    page.set_speed(20)
    for _ in range(int(os.environ.get("LOGQUAKE_ACTIONS", "8"))):
        act(page, choose)
        check(page, native_address)
