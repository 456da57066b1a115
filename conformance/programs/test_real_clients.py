"""Workloads with runtime = "real". The tests download two libraries, with pip and Maven."""
import json
import os
import subprocess

import pytest

LIBRDKAFKA = "confluent-kafka 2.16.2"
JAVA = "java 4.3.1"
CRASH = """
fault = [{ at = "12s", process_crash.node = "consumer-1" }, { at = "14s", restart.node = "consumer-1" }]
"""
LOST_RESPONSE = """
fault = [{ at = "5s", invoke = { action = "fail-requests", argument = "Produce drop=connection" } }]
"""


@pytest.fixture(scope="module")
def cache(tmp_path_factory):
    folder = tmp_path_factory.mktemp("cache")
    for library in (LIBRDKAFKA, JAVA):
        subprocess.run([os.environ["LOGQUAKE"], "setup", "--library", library], check=True,
                       env=os.environ | {"XDG_CACHE_HOME": str(folder)})
    return folder


@pytest.fixture
def run(cli, cache, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(cache))

    def with_library(library, *options, faults="", producer="", consumer="", code=0):
        (tmp_path / "s.toml").write_text(f"""length = "20s"
cluster.version = "4.3"
topic = [{{ name = "orders", partitions = 2 }}]
{faults}
[[workload]]
type = "produce"
topic = "orders"
every = "200ms"
runtime = "real"
library = "{library}"
{producer}
[[workload]]
type = "consume"
topics = ["orders"]
runtime = "real"
library = "{library}"
properties = "auto.offset.reset=earliest\\n{consumer}"
""")
        done = cli("run", "s.toml", "--allow-programs", "--no-experiments", "--format", "json", "--out", "r", *options,
                   code=code)
        return json.loads(done.stdout) if done.stdout else done.stderr

    return with_library


def causes_in(result, kind):
    return {cause["cause"] for flow in result["flows"] if flow["kind"] == kind for cause in flow["causes"]}


@pytest.mark.parametrize("library", [LIBRDKAFKA, JAVA])
def test_a_crashed_consumer_repeats_records_and_the_run_repeats(run, cli, library):
    result = run(library, "--check-determinism", faults=CRASH)

    assert result["environment"]["clients"] == library
    assert causes_in(result, "consume") == {"kafka.at-least-once-commits"}
    assert causes_in(result, "produce") == set()
    assert json.loads(cli("replay", "r", "--format", "json", code=0).stdout)["fingerprint"] == result["fingerprint"]


def test_a_retry_is_a_duplicate_only_without_idempotence(run):
    assert causes_in(run(LIBRDKAFKA, faults=LOST_RESPONSE), "produce") == {"kafka.retry-without-idempotence"}
    idempotent = run(LIBRDKAFKA, faults=LOST_RESPONSE, producer='properties = "enable.idempotence=true"')
    assert causes_in(idempotent, "produce") == set()


def test_aborted_transactions_are_told_from_committed_ones(run):
    result = run(JAVA, producer='properties = "transactional.id=t"\nabort_every = 2',
                 consumer="isolation.level=read_committed")

    assert causes_in(result, "produce") == {"kafka.aborted-transaction"}


def test_a_bug_of_the_brokers_is_found(run):
    result = run(LIBRDKAFKA, "--defect", "log.skip-sequence-check", faults=LOST_RESPONSE,
                 producer='properties = "enable.idempotence=true"', code=1)

    assert [each["checker"] for each in result["violations"]] == ["read-back"]


def test_a_setting_that_the_library_refuses_leaves_no_verdict(run):
    result = run(LIBRDKAFKA, producer='properties = "buffer.memory=1000000"', code=2)

    assert "buffer.memory" in result["stop"]


def test_one_message_says_what_is_missing(run, cli):
    assert "logquake setup --library 'sarama'" in run("sarama", code=4)
    assert "cannot run the real rust-rdkafka" in run("rust-rdkafka", code=4)
    assert "--allow-programs" in cli("run", "s.toml", code=4).stderr
    assert "expected one of" in cli("setup", "--library", "sarama; true", code=4).stderr
