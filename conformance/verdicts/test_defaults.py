"""A green result means it: allowances, settling, gaps, `init` and fixes under the default settings."""
import json
import os
import random
import re

import pytest
from results import HERE, cli, run, run_by_default, with_parts

SIZE = int(os.environ.get("LOGQUAKE_PROPERTY_SIZE", "1"))
ORDERS = 'length = "20s"\ninclude sound-cluster.toml\ninclude orders.toml\ninclude billing-group.toml\n'
LATE_GROUP = ORDERS + """[[workload]]
type = "produce"
topic = "orders"
every = "500ms"
[[workload]]
type = "consume"
group = "late"
topics = ["orders"]
properties = "auto.offset.reset=latest"
"""


@pytest.mark.parametrize(("allow", "code"), [
    ("kafka.begins-at-latest:topic=orders", 0), ("kafka.begins-at-latest", 0), ("loss:group=late", 0),
    ("kafka.acks-1:topic=orders", 1), ("kafka.begins-at-latest:topic=other", 1), ("divergence", 1)])
def test_an_allowance_covers_only_its_cause_and_scope(allow, code):
    assert run_by_default(LATE_GROUP, "--allow", allow)["exit"] == code


def test_a_ban_overrules_an_allowance_and_the_former_defaults_allow_all():
    assert run_by_default(LATE_GROUP, "--allow", "loss", "--forbid", "loss")["exit"] == 1
    assert run_by_default('defaults = "0.6"\n' + LATE_GROUP)["exit"] == 0


@pytest.mark.parametrize(("setting", "code", "column"), [
    ("connector.0.json/skipped.operations=u", 1, "stale"), ("connector.0.json/skipped.operations=none", 0, "delivered")])
def test_a_copy_that_skips_updates_is_stale(setting, code, column):
    updates = 'workload.+={type="sql", database="shop", after="9s", every="1s", count=3, statement="update items set size=-{n}"}'
    result = run_by_default('length = "25s"\ninclude sound-cluster.toml\ninclude cdc-copy.toml\n', "--set", updates, "--set", setting)
    [copy] = [flow for flow in result["flows"] if flow["kind"] == "copy"]
    assert result["exit"] == code and copy[column] > 0 and copy["removed"] == 0


@pytest.mark.parametrize(("first_start", "waits"), [([], True), (["--set", "first-start=true"], False)])
def test_random_faults_wait_for_the_offsets_topic(first_start, waits):
    scenario = ORDERS + '[faults]\n[[fault]]\nat = "0s"\npause = { node = "broker-1", for = "1s" }\n'
    result = run(scenario, ["--trace", *first_start], events="broker.topic-created")
    first_fault = min(each["at_ns"] for each in result["faults"]) / 1e9
    assert result.get("first_start", False) != waits
    assert (max(result["times"]) < first_fault) == waits


@pytest.mark.parametrize("runtime", ["model", "observed"])
@pytest.mark.parametrize("topic", ["orders", "created-on-demand"])
@pytest.mark.parametrize(("first_start", "code"), [("false", 0), ("true", 1)])
def test_a_settled_group_has_offsets_whatever_its_reset_policy(runtime, topic, first_start, code):
    scenario = f"first-start = {first_start}\n" + LATE_GROUP.replace('"orders"', f'"{topic}"')
    assert run_by_default(scenario, "--set", f"cluster.runtime={runtime}")["exit"] == code


def test_a_group_that_is_declared_new_gets_no_offsets():
    assert run_by_default("first-start = false\n" + LATE_GROUP + "has_offsets = false\n")["exit"] == 1


@pytest.mark.parametrize(("first_start", "repeats"), [("false", False), ("true", True)])
def test_a_source_that_is_seen_from_outside_has_stored_its_offset(first_start, repeats):
    result = run(f'first-start = {first_start}\nlength = "25s"\ninclude sound-cluster.toml\ninclude cdc-copy.toml\n'
                 '[[fault]]\nat = "0s"\nprocess_crash = { node = "connect-1" }\n[[fault]]\nat = "1s"\nrestart = { node = "connect-1" }\n',
                 ["--trace", "--set", "cluster.runtime=observed"], events="cdc.snapshot-taken")
    assert len(result["times"]) == 1 + repeats


def test_every_cause_can_be_allowed_without_a_notice():
    headers = "".join(path.read_text() for path in HERE.parents[1].glob("scenarios/*/*excuses.h"))
    causes = re.findall(r'constexpr CauseEntry \w+\{\s*"([^"]+)"', headers)
    result = run_by_default('kit = "services"\n' + ORDERS + f"[[expect]]\nallow = {json.dumps(causes)}\n")
    assert len(causes) > 90 and not result["covers"].get("notices")


def test_scripted_faults_keep_their_times():
    scenario = ORDERS + '[[fault]]\nat = "5s"\nprocess_crash = { node = "broker-1" }\n'
    former = run_by_default('defaults = "0.6"\n' + scenario, "--set", "cluster.version=4.3")
    assert run_by_default(scenario)["fingerprint"] == former["fingerprint"]


def test_a_platform_that_never_settles_is_a_finding():
    idle_group = 'length = "10s"\n[cluster]\nbrokers = 1\ninclude orders.toml\ninclude billing-group.toml\n[faults]\nintensity = "1/99"\n'
    result = run_by_default(idle_group)
    assert result["exit"] == 1 and "offsets" in json.dumps(result["violations"])


# Each pattern finds a name in the scenario that is defined elsewhere.
REFERENCES = {
    "include cdc-copy.toml\n": [
        r"table\.include\.list=(shop)", r"table\.include\.list=shop\.(items)", r"topics=(cdc)", r"topics=cdc\.shop\.(items)",
        r"3306/(copy)", r'database = "(shop)"', r"insert into (items)", r"items\(id, (size)\) values", r"transforms=(unwrap)",
        r"transforms\.(unwrap)\.type", r"(insert\.mode)", r"(table\.include\.list)", r"mariadb\.(MariaDbConnector)", r"(sync_binlog)",
        r"(table\.name\.format)", r"table\.name\.format=(items)", r"pk\.mode=(record_key)"],
    "include wal-copy.toml\n": [
        r"dbname=(shop)", r"topics=cdc\.(public)", r"5432/(copy)", r"(primary\.key\.mode)", r"(wal_level)", r"=(pgoutput)",
        r"(offset\.flush\.interval\.ms)", r"table\.name\.format=(items)"],
    "include orders.toml\ninclude billing-group.toml\n"
    '[[fault]]\nat = "5s"\npause = { node = "leader-of:orders-0", for = "1s" }\n'
    '[[fault]]\nat = "7s"\npause = { node = "broker-2", for = "1s" }\n'
    '[[expect]]\nforbid = "duplicates:group=billing"\nallow = "kafka.acks-1:topic=orders"\n': [
        r'topic = "(orders)"', r'topics = \["(orders)"', r"leader-of:(orders)", r'"(broker)-2', r"group=(billing)", r'"(duplicates):',
        r"(min\.insync\.replicas)", r"(enable\.auto\.commit)", r"(session\.timeout\.ms)", r"(commits_after_each_poll)",
        r"kafka\.(acks)-1", r"acks-1:topic=(orders)"],
}


def misspelt(draw, name):
    at = draw.choice([at for at in range(1, len(name)) if name[at].isalpha()])
    return draw.choice([name[:at] + name[at + 1:], name[:at] + name[at] + name[at:], name[:at] + "q" + name[at + 1:]])


@pytest.mark.parametrize("seed", range(SIZE))
@pytest.mark.parametrize(("parts", "pattern"), [(parts, each) for parts, all_ in REFERENCES.items() for each in ["()^", *all_]],
                         ids=lambda value: value.split("\n")[0])
def test_a_misspelt_reference_never_leaves_a_bare_pass(tmp_path, parts, pattern, seed):
    text = with_parts('length = "15s"\ninclude sound-cluster.toml\n' + parts)
    name = re.search(pattern, text)
    wrong = misspelt(random.Random(f"{seed} {pattern}"), name[1]) if name[1] else ""
    (tmp_path / "case.toml").write_text(text[:name.start(1)] + wrong + text[name.end(1):])
    done = cli(tmp_path, "run", "case.toml", "--format", "json", "--no-experiments", "--page", "small")
    is_bare_pass = done.returncode == 0 and not json.loads(done.stdout)["covers"].get("notices")
    assert is_bare_pass == (not wrong), wrong


def test_a_notice_is_in_every_format_until_it_is_confirmed(tmp_path):
    (tmp_path / "case.toml").write_text(with_parts(ORDERS))
    typo = ["--set", "workload.0.properties=ack=all"]
    assert cli(tmp_path, "hunt", "case.toml", "--seeds", "1..2", "--out", "hunt", *typo).returncode == 0
    printed = cli(tmp_path, "run", "case.toml", "--out", "run", *typo).stdout
    files = ["hunt/summary.md", "hunt/junit.xml", "hunt/hunt.json", "hunt/hunt.html", "run/result.json"]
    for text in [printed, cli(tmp_path, "replay", "run").stdout, *((tmp_path / name).read_text() for name in files)]:
        assert "did you mean" in text
    assert cli(tmp_path, "run", "case.toml", "--forbid", "gaps", *typo).returncode == 2
    assert cli(tmp_path, "run", "case.toml", "--forbid", "gaps", *typo, "--set", "covers.confirmed=ack").returncode == 0


@pytest.mark.parametrize(("sets", "gap"), [
    (["workload.0.library=confluent-kafka"], "a model stands in"),
    (["cluster.version=4.3", "cluster.properties/group.consumer.migration.policy=disabled"], "migration.policy=disabled"),
    (["cluster.properties/num.io.threads=16"], None)])
def test_a_stand_in_is_a_gap_and_a_tuning_setting_is_not(sets, gap):
    result = run_by_default(ORDERS, "--forbid", "gaps", *(word for each in sets for word in ("--set", each)))
    assert result["exit"] == (2 if gap else 0) and (gap or "") in json.dumps(result["covers"])


@pytest.mark.parametrize("words", [["run", "--set", "cluster.release=4.2.1"], ["hunt", "--vary", "cluster.release=3.9.1,4.3.1"]])
def test_a_real_release_is_refused_on_the_models(tmp_path, words):
    (tmp_path / "case.toml").write_text(with_parts(ORDERS))
    done = cli(tmp_path, words[0], "case.toml", *words[1:])
    assert done.returncode == 4 and "cluster.release" in done.stderr


COMPOSE = """services:
  kafka:
    image: confluentinc/cp-kafka:7.6.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
"""
READER = """from confluent_kafka import Consumer
consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
"""


@pytest.mark.parametrize(("line", "is_broken"), [("", True), ("      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n", False)])
def test_init_keeps_a_mistake_and_reports_it_first(tmp_path, line, is_broken):
    (tmp_path / "docker-compose.yml").write_text(COMPOSE + line)
    (tmp_path / "read.py").write_text(READER)
    assert cli(tmp_path, "init").stdout.startswith("First finding") == is_broken
    done = cli(tmp_path, "run", "logquake.toml", "--set", "faults.intensity=0", "--no-experiments", "--full")
    assert done.returncode == is_broken
    assert ("offsets.topic.replication.factor" in done.stdout and "7.6.0: the model" in done.stdout) or not is_broken


CONNECTOR = {"connector.class": "io.debezium.connector.mysql.MySqlConnector", "database.hostname": "mysql", "database.user": "root",
             "database.password": "secret", "database.server.id": "7", "topic.prefix": "cdc", "table.include.list": "shop.items",
             "schema.history.internal.kafka.bootstrap.servers": "kafka:9092", "schema.history.internal.kafka.topic": "history"}
SENDER = 'class Sender { KafkaTemplate<String, String> kafkaTemplate; void send() { kafkaTemplate.send("orders", "x"); } }\n'


@pytest.mark.parametrize(("name", "wrong", "right"), [
    ("snapshot.mode", "intial", "initial"), ("errors.tolerance", "al", "none"), ("producer.override.acks", "al", "all"),
    ("spring.kafka.producer.acks", "al", "all")])
def test_init_repairs_no_value_that_the_real_system_refuses(tmp_path, name, wrong, right):
    def write(value):
        if name.startswith("spring"):
            (tmp_path / "Sender.java").write_text("import org.springframework.kafka.core.KafkaTemplate;\n" + SENDER)
            (tmp_path / "application.properties").write_text(f"spring.kafka.bootstrap-servers=localhost:9092\n{name}={value}\n")
        else:
            (tmp_path / "source.json").write_text(json.dumps({"name": "in", "config": CONNECTOR | {name: value}}, indent=1))

    (tmp_path / "docker-compose.yml").write_text(COMPOSE + "      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n")
    write(wrong)
    first_line = cli(tmp_path, "init").stdout.split("\n")[0]
    assert first_line.startswith("First finding") and re.search(rf"\.(json|properties):\d+: .*\b{wrong}\b", first_line)
    # Connect accepts a wrong override, and the task then fails.
    assert cli(tmp_path, "run", "logquake.toml", "--no-experiments").returncode == (1 if ".override." in name else 4)
    write(right)
    assert cli(tmp_path, "check", "logquake.toml").returncode == 0


@pytest.mark.parametrize(("enabled", "code"), [("false", 1), ("true", 0)])
def test_a_broker_without_a_volume_loses_its_disk_with_its_pod(tmp_path, enabled, code):
    (tmp_path / "kafka").mkdir()
    (tmp_path / "kafka/values.yaml").write_text(
        f"controller:\n  replicaCount: 1\n  persistence:\n    enabled: {enabled}\noverrideConfiguration:\n"
        "  log.flush.interval.messages: 1\n  offsets.topic.replication.factor: 1\n")
    (tmp_path / "case.toml").write_text(with_parts(
        'length = "20s"\n[cluster]\nproperties = "kafka/values.yaml"\ninclude orders.toml\n'
        '[[fault]]\nat = "10s"\npower_loss = { node = "broker-1" }\n[[fault]]\nat = "11s"\nrestart = { node = "broker-1" }\n'))
    assert cli(tmp_path, "run", "case.toml", "--no-experiments").returncode == code


def test_a_fix_does_not_turn_the_capture_off(tmp_path):
    printed = cli(tmp_path, "run", "pg-quiet-table").stdout
    assert "heartbeat.interval.ms" in printed and "snapshot.mode" not in printed


@pytest.mark.parametrize(("library", "is_named"), [("java", True), ("kafka-go", False)])
def test_a_fix_names_only_settings_of_the_library(tmp_path, library, is_named):
    cli(tmp_path, "advise", str(HERE.parents[1] / "examples/mistakes/idempotence.toml"), "--seeds", "1..6", "--no-matrix",
        "--set", f"workload.0.library={library}", "--set", "workload.0.properties/acks=all", "--out", "out")
    advice = json.loads((tmp_path / "out/advice.json").read_text())
    assert advice["harms"]
    assert any("enable.idempotence" in change["set"] for fix in advice["fixes"] for change in fix["changes"]) == is_named
