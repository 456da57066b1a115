"""Real clients see the errors, delays and dropped responses of `ctl fail-requests`."""
import subprocess
import time

import confluent_kafka
import kafka
import pytest

import logquake

SMALL = {"cluster.brokers": 1, "cluster.zookeeper": 1}


def kcat(platform: logquake.Platform, *words: str, text: str = "") -> "subprocess.CompletedProcess[str]":
    return subprocess.run(["kcat", "-b", platform.bootstrap_servers, "-t", "t", *words], input=text, text=True,
                          capture_output=True, timeout=60)


def test_kcat_retries(serve) -> None:
    platform = serve(settings=SMALL)
    platform.ctl("fail-requests ApiVersions error=UNSUPPORTED_VERSION client=outside")
    platform.ctl("fail-requests Produce error=NOT_ENOUGH_REPLICAS count=2 topic=t")
    kcat(platform, "-P", text="retried\n")
    platform.wait("hits of Produce = 2", within="1s")
    for value, idempotence in (("twice", "false"), ("once", "true")):
        platform.ctl("fail-requests Produce error=NOT_ENOUGH_REPLICAS_AFTER_APPEND topic=t")
        kcat(platform, "-P", "-X", f"enable.idempotence={idempotence}", text=value + "\n")
    platform.ctl("fail-requests Produce error=TOPIC_AUTHORIZATION_FAILED topic=t")
    assert "Topic authorization failed" in kcat(platform, "-P", text="never\n").stderr
    platform.ctl("fail-requests Fetch error=NOT_LEADER_OR_FOLLOWER topic=t")
    assert kcat(platform, "-C", "-e").stdout.split() == ["retried", "twice", "twice", "once"]


def test_late_and_dropped_responses(serve) -> None:
    platform = serve(settings=SMALL)
    producer = kafka.KafkaProducer(bootstrap_servers=platform.bootstrap_servers, request_timeout_ms=2000, retries=0)
    producer.send("t", b"first").get(30)
    platform.ctl("fail-requests Produce delay=500ms client=outside")
    began = time.monotonic()
    producer.send("t", b"late").get(30)
    assert time.monotonic() - began > 0.45
    for drop, error in (("response", kafka.errors.RequestTimedOutError), ("connection", kafka.errors.KafkaConnectionError)):
        platform.ctl(f"fail-requests Produce drop={drop} client=outside")
        with pytest.raises(error):
            producer.send("t", b"stored all the same").get(30)
    assert producer.send("t", b"last").get(30).offset == 4
    producer.close()


def test_failed_commit_is_not_stored(serve) -> None:
    platform = serve(settings=SMALL)
    kcat(platform, "-P", text="a\n")
    consumer = confluent_kafka.Consumer({"bootstrap.servers": platform.bootstrap_servers, "group.id": "g"})
    offsets = [confluent_kafka.TopicPartition("t", 0, 1)]
    platform.ctl("fail-requests OffsetCommit error=GROUP_AUTHORIZATION_FAILED count=all")
    with pytest.raises(confluent_kafka.KafkaException, match="GROUP_AUTHORIZATION_FAILED"):
        consumer.commit(offsets=offsets, asynchronous=False)
    assert consumer.committed(offsets, 30)[0].offset < 0
    platform.ctl("clear-request-faults OffsetCommit")
    consumer.commit(offsets=offsets, asynchronous=False)
    assert consumer.committed(offsets, 30)[0].offset == 1
    consumer.close()


def test_mistakes_and_misses_are_reported(tmp_path) -> None:
    with logquake.start(settings=SMALL, out=tmp_path / "session") as platform:
        with pytest.raises(logquake.PlatformError, match='did you mean "NOT_COORDINATOR"'):
            platform.ctl("fail-requests Heartbeat error=NOT_CORDINATOR")
        platform.ctl("fail-requests DeleteTopics delay=1s")
        assert "no DeleteTopics request matched" in platform.ctl("heal")
        platform.ctl("fail-requests DeleteGroups delay=1s")
        verdict = platform.end()
    assert verdict.name == "unknown"
    assert "no DeleteGroups request matched" in verdict.why and "DeleteTopics" not in verdict.why
