"""kafka-python: produce BROKERS TOPIC | consume BROKERS TOPIC GROUP COUNT | tour BROKERS. See ../README.md."""
import sys

import kafka
from kafka.admin import ConfigResource, NewPartitions, NewTopic


def produce(brokers, topic):
    producer = kafka.KafkaProducer(bootstrap_servers=brokers, acks="all", retries=1000, request_timeout_ms=60000)
    for line in sys.stdin:
        value = line.strip()
        producer.send(topic, value.encode()).add_callback(lambda _, value=value: print(value, flush=True))
    producer.close(timeout=120)


def consume(brokers, topic, group, count):
    consumer = kafka.KafkaConsumer(topic, bootstrap_servers=brokers, group_id=group, auto_offset_reset="earliest")
    seen = set()
    while len(seen) < int(count):
        seen.add(value := next(consumer).value.decode())
        print(value, flush=True)
    consumer.close()


def tour(brokers):
    admin = kafka.KafkaAdminClient(bootstrap_servers=brokers)
    admin.create_topics([NewTopic("python", 1, 3, topic_configs={"retention.ms": "3600000"})])
    for wrong in NewTopic("python", 1, 3), NewTopic("python-9", 1, 9), NewTopic("no good", 1, 1):
        try:
            admin.create_topics([wrong])
        except kafka.errors.KafkaError as error:
            print(wrong.name, type(error).__name__)
    # Each speaks other versions, the older ones with messages instead of batches.
    versions = [(0, 9), (0, 10, 1), (0, 11), None]
    for version in versions:
        producer = kafka.KafkaProducer(bootstrap_servers=brokers, api_version=version, acks="all", retries=10,
                                       compression_type="gzip")
        print(version, "wrote", producer.send("python", f"값 {version}".encode(), key=b"k").get().offset)
        producer.close()
    for version in versions:
        consumer = kafka.KafkaConsumer("python", bootstrap_servers=brokers, api_version=version, group_id=f"g{version}",
                                       auto_offset_reset="earliest")
        print(version, "read", [(each.offset, each.key, each.value.decode()) for each in (next(consumer) for _ in versions)])
        consumer.close()
    print([(where.topic, stored.offset) for where, stored in admin.list_consumer_group_offsets("gNone").items()])
    print(admin.describe_consumer_groups(["gNone"])[0].state)
    admin.create_partitions({"python": NewPartitions(2)})
    print(admin.describe_configs([ConfigResource("TOPIC", "python", {"retention.ms": None})])[0].resources[0][4][0][:2])
    print(admin.delete_topics(["python"]).topic_error_codes)


{"produce": produce, "consume": consume, "tour": tour}[sys.argv[1]](*sys.argv[2:])
