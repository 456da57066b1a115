"""confluent-kafka: produce BROKERS TOPIC | consume BROKERS TOPIC GROUP COUNT | tour BROKERS. See ../README.md."""
import sys

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic


def produce(brokers, topic):
    producer = Producer({"bootstrap.servers": brokers, "enable.idempotence": True})
    for line in sys.stdin:
        producer.produce(topic, line.strip(), on_delivery=lambda error, sent: error or print(sent.value().decode(), flush=True))
        producer.poll(0)
    producer.flush()


def records_of(consumer):
    while True:
        if (record := consumer.poll(1)) is not None and not record.error():
            yield record


def consume(brokers, topic, group, count):
    consumer = Consumer({"bootstrap.servers": brokers, "group.id": group, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    seen, records = set(), records_of(consumer)
    while len(seen) < int(count):
        seen.add(value := next(records).value().decode())
        print(value, flush=True)
    consumer.close()


def tour(brokers):
    admin = AdminClient({"bootstrap.servers": brokers})
    admin.create_topics([NewTopic("confluent", 2, 3, config={"max.message.bytes": "1000"})])["confluent"].result()
    producer = Producer({"bootstrap.servers": brokers})
    for number, value in enumerate(["one", None, "x" * 2000, "four"], 1):
        producer.produce("confluent", value, key="k", partition=1, timestamp=4_000_000_000_000 + number, headers={"n": str(number)},
                         on_delivery=lambda error, sent: print(error.name() if error else sent.offset()))
        producer.flush()
    consumer = Consumer({"bootstrap.servers": brokers, "group.id": "confluent", "auto.offset.reset": "earliest",
                         "enable.auto.commit": False, "partition.assignment.strategy": "cooperative-sticky"})
    consumer.subscribe(["confluent"])
    for _, record in zip(range(3), records_of(consumer)):
        print(record.partition(), record.offset(), record.key(), record.value(), record.headers(), record.timestamp())
    consumer.commit(asynchronous=False)
    print([each.offset for each in consumer.committed([TopicPartition("confluent", 0), TopicPartition("confluent", 1)])])
    print(consumer.get_watermark_offsets(TopicPartition("confluent", 1)))
    print(consumer.offsets_for_times([TopicPartition("confluent", 1, 4_000_000_000_003)])[0].offset)
    consumer.close()


{"produce": produce, "consume": consume, "tour": tour}[sys.argv[1]](*sys.argv[2:])
