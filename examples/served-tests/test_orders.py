"""A test with a real Kafka client, a fault and a verdict.

    pip install LOGQUAKE/fixtures/python kafka-python && pytest
"""
import pytest
from kafka import KafkaConsumer, KafkaProducer


@pytest.mark.logquake(settings={"cluster.properties/zookeeper.session.timeout.ms": 6000}, speed="2x")
def test_acknowledged_orders_outlive_their_leader(logquake_platform):
    brokers = logquake_platform.bootstrap_servers
    producer = KafkaProducer(bootstrap_servers=brokers, acks="all", retries=1000)
    producer.send("orders", b"before").get()
    logquake_platform.ctl("kill leader-of:orders-0")
    producer.send("orders", b"after").get()
    producer.close()

    consumer = KafkaConsumer("orders", bootstrap_servers=brokers, auto_offset_reset="earliest")
    assert [next(consumer).value, next(consumer).value] == [b"before", b"after"]
    consumer.close()
