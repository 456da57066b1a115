"""Takes each order of the topic `orders` out of the stock."""
import json
import time
from contextlib import closing

import psycopg2
from confluent_kafka import Consumer

DATABASE = "host=localhost dbname=shop user=app password=example-password"
SCHEMA = """
CREATE TABLE IF NOT EXISTS stock (item TEXT PRIMARY KEY, units INT NOT NULL);
INSERT INTO stock VALUES ('tea', 1000) ON CONFLICT DO NOTHING;
"""


def reserve(order_id: int, item: str, quantity: int) -> None:
    with closing(psycopg2.connect(DATABASE)) as database:
        cursor = database.cursor()
        cursor.execute("UPDATE stock SET units = units - %s WHERE item = %s", (quantity, item))
        database.commit()
    print("reserved order", order_id)


def handle(value: bytes) -> None:
    try:
        order = json.loads(value)
        order_id, item, quantity = order["id"], order["item"], order["quantity"]
    except (ValueError, KeyError, TypeError):
        print("skipping a malformed record")
        return
    while True:
        try:
            reserve(order_id, item, quantity)
            return
        except psycopg2.OperationalError as error:
            print("retrying:", error)
            time.sleep(2)


def main() -> None:
    with closing(psycopg2.connect(DATABASE)) as database:
        database.cursor().execute(SCHEMA)
        database.commit()
    consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "stock", "auto.offset.reset": "earliest",
                         "enable.auto.commit": False, "session.timeout.ms": 10000})
    consumer.subscribe(["orders"])
    while True:
        message = consumer.poll(1.0)
        if message is None or message.error():
            continue
        handle(message.value())
        consumer.commit(message, asynchronous=False)


main()
