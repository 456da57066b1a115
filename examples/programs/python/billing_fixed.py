"""Sends an invoice for each order."""
import json

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

producer = Producer({"bootstrap.servers": "localhost:9092", "enable.idempotence": True})
consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "billing", "auto.offset.reset": "earliest",
                     "enable.auto.commit": False, "session.timeout.ms": 6000, "heartbeat.interval.ms": 2000})


def check_delivery(error: KafkaError | None, _: Message) -> None:
    if error:
        raise KafkaException(error)


def send_invoice(message: Message) -> None:
    order = json.loads(message.value())
    producer.produce("invoices", json.dumps({"order": order["id"]}), on_delivery=check_delivery)
    producer.flush()
    print("billed order", order["id"])


def commit(message: Message) -> None:
    try:
        consumer.commit(message, asynchronous=False)
    except KafkaException as error:
        print("commit failed:", error)


consumer.subscribe(["orders"])
while True:
    message = consumer.poll(1.0)
    if message is None or message.error():
        continue
    send_invoice(message)
    commit(message)
