"""librdkafka's transactions against both releases."""
import subprocess

import confluent_kafka
import pytest
from confluent_kafka import KafkaError, KafkaException, TopicPartition

import logquake


@pytest.fixture(params=["3.7", "4.3"])
def platform(request, serve, tmp_path) -> logquake.Platform:
    scenario = tmp_path / "kafka.toml"
    scenario.write_text(f'''about = "Transactions of real clients."
[cluster]
version = "{request.param}"
properties = ["offsets.topic.num.partitions=2", "transaction.state.log.num.partitions=2"]
[[topic]]
name = "t"
replicas = 3
''')
    return serve(scenario)


def producer_of(platform: logquake.Platform) -> confluent_kafka.Producer:
    producer = confluent_kafka.Producer({"bootstrap.servers": platform.bootstrap_servers, "transactional.id": "app"})
    producer.init_transactions(60)
    return producer


def begin_with(producer: confluent_kafka.Producer, value: str) -> None:
    producer.begin_transaction()
    producer.produce("t", value)
    assert producer.flush(60) == 0


def read(platform: logquake.Platform, isolation: str, count: int) -> "list[str]":
    return subprocess.check_output(["kcat", "-b", platform.bootstrap_servers, "-Cq", "-t", "t", "-c", str(count),
                                    "-X", f"isolation.level={isolation}"], text=True, timeout=60).split()


def test_aborted_and_fenced_records_are_invisible(platform) -> None:
    zombie = producer_of(platform)
    begin_with(zombie, "aborted")
    zombie.abort_transaction(60)
    begin_with(zombie, "fenced")
    successor = producer_of(platform)
    with pytest.raises(KafkaException) as failure:
        zombie.commit_transaction(60)
    assert failure.value.args[0].code() == KafkaError._FENCED
    begin_with(successor, "committed")
    successor.commit_transaction(60)
    assert read(platform, "read_committed", 1) == ["committed"]
    assert read(platform, "read_uncommitted", 3) == ["aborted", "fenced", "committed"]


def test_offsets_follow_their_transaction_despite_failed_requests(platform) -> None:
    apis = ("AddPartitionsToTxn", "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn")
    for api in apis:
        platform.ctl(f"fail-requests {api} error=COORDINATOR_LOAD_IN_PROGRESS")
    consumer = confluent_kafka.Consumer({"bootstrap.servers": platform.bootstrap_servers, "group.id": "g"})
    producer = producer_of(platform)
    for offset, end in ((1, producer.commit_transaction), (2, producer.abort_transaction)):
        begin_with(producer, "value")
        producer.send_offsets_to_transaction([TopicPartition("t", 0, offset)], consumer.consumer_group_metadata(), 60)
        end(60)
        assert consumer.committed([TopicPartition("t", 0)], 60)[0].offset == 1
    consumer.close()
    for api in apis:
        platform.wait(f"hits of {api} = 1", within="1s")
