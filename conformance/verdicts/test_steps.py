"""Steps are judged like anything else, and no input ends the process that takes them."""
import base64
import json
import os
import random
import re
import resource
import subprocess
import urllib.request
import zlib

import pytest
from results import LOGQUAKE, cli, run_by_default, with_parts

SEEDS = range(20 * int(os.environ.get("LOGQUAKE_PROPERTY_SIZE", "1")))
GROUP = "include sound-cluster.toml\ninclude orders.toml\ninclude billing-group.toml\n"
COPIES = ["include sound-cluster.toml\ninclude cdc-copy.toml\n", "include sound-cluster.toml\ninclude wal-copy.toml\n"]
GROUPS_TOOL = "shell operator-1: kafka-consumer-groups.sh --bootstrap-server localhost:9092 "
RESET = GROUPS_TOOL + "--group billing --topic orders --reset-offsets --execute "


def stepped(parts, steps, *arguments):
    return run_by_default(f"steps = {json.dumps(steps)}\n{parts}", *arguments)


def copied_rows(result):
    return sum(flow["delivered"] for flow in result["flows"] if flow["kind"] == "copy")


@pytest.mark.parametrize("parts", COPIES)
@pytest.mark.parametrize("verb", ["sql shop", "query database-1"])
@pytest.mark.parametrize(("end", "code", "rows"), [("commit", 0, 1), ("rollback", 2, 0), ("select 1", 2, 0)])
def test_a_transaction_spans_steps(parts, verb, end, code, rows):
    result = stepped(parts, ["advance 20s", *(f"{verb}: {each}" for each in ("begin", "insert into items values (7, 7)", end))])
    assert (result["exit"], copied_rows(result)) == (code, rows)


def test_offsets_that_an_operator_moves_are_no_lag():
    result = stepped(GROUP, ["produce orders count=5", "advance 2s", RESET + "--to-latest"])
    assert result["exit"] == 0 and [flow["removed"] for flow in result["flows"] if flow["to"] == "group billing"] == [5]


def test_a_redirected_sink_leaves_its_first_table_behind():
    result = stepped(COPIES[0], ["work 10s", "set-connector out: auto.create=true", "set-connector out: table.name.format=other", "work 10s"])
    assert "connect.reconfiguration:table=shop.items" in [each.get("allow") for each in result["violations"]]


def test_a_run_that_lost_everything_is_a_loss():
    steps = ["kill broker-2", "kill broker-3", "advance 30s", "produce orders", "power-off broker-1 fate=lost"]
    result = stepped(GROUP, steps, "--set", "workload.0.properties=acks=1", "--set", "cluster.properties/min.insync.replicas=1")
    assert result["exit"] == 1 and result["harms"][0]["harm"] == "loss"


def random_step(draw, is_copy):
    topic = "cdc.shop.items" if is_copy else "orders"
    tools = "shell operator-1: kafka-{}.sh --bootstrap-server localhost:9092 {}"
    connector = draw.choice(["in", "out"])
    common = [f"work {draw.randint(1, 15)}s", f"advance {draw.randint(1, 15)}s",
              tools.format("topics", "--list"), tools.format("topics", f"--describe --topic {topic}"),
              tools.format("topics", f"--create --topic t{draw.randrange(3)} --partitions 2"),
              tools.format("topics", f"--delete --topic t{draw.randrange(3)}"),
              tools.format("configs", f"--alter --topic {topic} --add-config retention.ms=864000000"),
              tools.format("console-consumer", f"--topic {topic} --from-beginning --timeout-ms 3000"), GROUPS_TOOL + "--list"]
    if is_copy:
        row = draw.randrange(100, 104)
        return draw.choice([
            *common, *(f"{verb}-connector {connector}" for verb in ("pause", "resume", "delete")),
            f"set-connector {connector}: errors.log.enable=true", f"set-connector out: batch.size={draw.randint(1, 9)}",
            f"shell operator-1: curl -X POST localhost:8083/connectors/{connector}/restart?includeTasks=true",
            f"shell operator-1: curl localhost:8083/connectors/{connector}/status",
            *(f"query database-1: {each}" for each in ("begin", "commit", "rollback", f"insert into items values ({row}, 1)",
                                                       f"update items set size = size + 1 where id = {row}"))])
    return draw.choice([
        *common, "produce orders count=3", "consume billing", "commit billing", GROUPS_TOOL + "--describe --group billing",
        GROUPS_TOOL + "--delete --group billing", *(RESET + to for to in ("--to-latest", "--to-earliest", "--shift-by 2", "--shift-by -2")),
        tools.format("topics", f"--alter --topic orders --partitions {draw.randint(2, 4)}")])


@pytest.mark.parametrize("seed", SEEDS)
def test_random_commands_on_a_sound_platform_violate_no_checker(seed):
    draw = random.Random(seed)
    parts = draw.choice([GROUP, GROUP, *COPIES])
    steps = ["try " + random_step(draw, parts != GROUP) for _ in range(12)]
    steps.insert(draw.randrange(12), "work 8s")
    result = stepped(parts, steps, "--seed", str(seed), "--set", "first-start=false")
    assert result["exit"] == 0, "\n".join([*steps, result["headline"], json.dumps(result["violations"])])


def within_limits():
    resource.setrlimit(resource.RLIMIT_AS, (1 << 30, 1 << 30))
    resource.setrlimit(resource.RLIMIT_CPU, (20, 20))


def link_to(text):
    return "http://localhost/#run=" + base64.urlsafe_b64encode(zlib.compress(text.encode())).decode().rstrip("=")


@pytest.mark.parametrize(("opening", "closing"), [("[", "]"), ('{"a":', "}")])
def test_deep_json_is_refused_quickly(tmp_path, opening, closing):
    deep = '{"version":' + opening * 40_000 + "1" + closing * 40_000 + "}"
    limited = {"capture_output": True, "text": True, "preexec_fn": within_limits, "timeout": 20, "cwd": tmp_path}
    steps = subprocess.run([LOGQUAKE, "steps"], input=deep + "\n", check=True, **limited)
    replay = subprocess.run([LOGQUAKE, "replay", link_to(deep)], check=False, **limited)
    assert "128 levels" in steps.stdout and "128 levels" in replay.stderr and replay.returncode == 4

    (tmp_path / "deep.json").write_text(deep)
    (tmp_path / "case.toml").write_text('[cluster]\n[connect]\n[[connector]]\njson = "deep.json"\n')
    assert subprocess.run([LOGQUAKE, "check", "case.toml"], check=False, **limited).returncode == 4


def test_a_link_works_as_a_chat_has_changed_it(tmp_path):
    link = link_to(json.dumps({"version": "0.6.0", "toml": with_parts(GROUP), "steps": ["produce orders"]}))
    pasted = [link + ".", link + " ", link + "\r", f"({link})", f"<{link}>", link + "에서", link + " look at this",
              link[:80] + "\n" + link[80:], link[:80] + "%0A" + link[80:], link.replace("#", "%23")]
    results = {json.loads(cli(tmp_path, "replay", each, "--format", "json").stdout)["fingerprint"] for each in [link, *pasted]}
    assert len(results) == 1
    assert "cut off" in cli(tmp_path, "replay", link[:-12] + ".").stderr


def test_a_tab_that_exhausts_its_memory_ends_alone():
    with subprocess.Popen([LOGQUAKE, "play", "--port", "0"], stdout=subprocess.PIPE, text=True, preexec_fn=within_limits) as server:  # noqa: PLW1509
        try:
            address = re.search(r"http://\S+", server.stdout.readline())[0]

            def call(tab, **request):
                with urllib.request.urlopen(f"{address}call?tab={tab}", json.dumps(request).encode(), timeout=60) as reply:
                    return json.load(reply)

            start = {"call": "start", "seed": "1", "toml": with_parts(GROUP)}
            assert "error" not in call("a", **start)
            assert "memory" in call("b", **start, steps=["produce orders count=100000: " + "x" * 20_000])["error"]
            assert "error" not in call("a", call="verdict") and "error" not in call("b", **start)
            assert all("error" not in call(f"tab{number}", call="hello") for number in range(10))
        finally:
            server.terminate()
    assert server.returncode == 0
