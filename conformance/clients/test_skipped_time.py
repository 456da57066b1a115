"""`--speed max-while-waiting`: `wait` skips simulated time, and no real client misses a deadline by that."""
import contextlib
import time

import pytest
from confluent_kafka import Consumer, Producer

CLUSTER = """
[cluster]
properties = '''
default.replication.factor=3
min.insync.replicas=2
group.initial.rebalance.delay.ms=0
group.consumer.min.session.timeout.ms=6000
group.consumer.session.timeout.ms=6000
group.consumer.min.heartbeat.interval.ms=1000
group.consumer.heartbeat.interval.ms=1000
'''
[[topic]]
name = "orders"
"""
NEVER = "state of broker-1 = paused"


@pytest.fixture
def platform(serve, tmp_path):
    (tmp_path / "kafka.toml").write_text(CLUSTER)
    return serve(tmp_path / "kafka.toml", speed="max-while-waiting")


def ahead_after(platform, words):
    """Returns by how many seconds the command has put simulated time ahead of the real clock."""
    def simulated():
        return int(platform.ctl("status").split()[2].removesuffix("s;"))

    before, began = simulated(), time.monotonic()
    with pytest.raises(Exception, match="not within") if NEVER in words else contextlib.nullcontext():
        platform.ctl(words)
    return simulated() - before - (time.monotonic() - began)


def member_of(platform, settings):
    assignments = []
    consumer = Consumer({"bootstrap.servers": platform.bootstrap_servers, "group.id": "billing",
                         "auto.offset.reset": "earliest", **settings})
    consumer.subscribe(["orders"], on_assign=lambda _, partitions: assignments.append(partitions))
    return consumer, assignments


def send(producer, value):
    producer.produce("orders", value)
    assert producer.flush(60) == 0


def test_a_failover_is_skipped_and_the_verdict_says_so(platform):
    producer = Producer({"bootstrap.servers": platform.bootstrap_servers, "enable.idempotence": True})
    consumer, _ = member_of(platform, {})
    send(producer, b"before")
    assert consumer.poll(60).value() == b"before"
    platform.ctl("kill leader-of:orders-0")
    assert ahead_after(platform, "wait isr of orders-0 = 2") > 3
    send(producer, b"after")
    assert consumer.poll(60).value() == b"after"
    consumer.close()
    assert "that `wait` skipped" in platform.end().report["covers"]["left_out"][0]


@pytest.mark.parametrize("settings", [{"session.timeout.ms": 6000, "heartbeat.interval.ms": 1000}, {"group.protocol": "consumer"}])
def test_a_member_keeps_its_session(platform, settings):
    producer = Producer({"bootstrap.servers": platform.bootstrap_servers})
    consumer, assignments = member_of(platform, settings)
    send(producer, b"before")
    assert consumer.poll(60).value() == b"before"
    assert ahead_after(platform, f"wait {NEVER} within 7s") > 1.9
    platform.ctl("wait members of billing = 1 within 0s")
    send(producer, b"after")
    assert consumer.poll(60).value() == b"after" and len([each for each in assignments if each]) == 1
    consumer.close()


def test_half_of_a_transactions_timeout_is_left_to_its_producer(platform):
    producer = Producer({"bootstrap.servers": platform.bootstrap_servers, "transactional.id": "billing",
                         "transaction.timeout.ms": 6000})
    producer.init_transactions(60)
    producer.begin_transaction()
    send(producer, b"open")
    assert ahead_after(platform, f"wait {NEVER} within 5s") < 3.9
    Producer({"bootstrap.servers": platform.bootstrap_servers, "transactional.id": "billing"}).init_transactions(60)


def test_sleep_and_timed_faults_keep_real_time(platform):
    assert ahead_after(platform, "sleep 2s") < 1.1
    platform.ctl("pause broker-2 for=3s")
    assert ahead_after(platform, "wait state of broker-2 = up") < 1.1
    assert ahead_after(platform, f"wait {NEVER} within 3s") > 1.9
