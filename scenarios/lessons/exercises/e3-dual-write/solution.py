"""Accepts orders over HTTP, stores each in the table `orders`, and publishes it to the topic `orders`."""
import json
import threading
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2
from confluent_kafka import KafkaException, Producer

DATABASE = "host=localhost dbname=shop user=app password=example-password"
SCHEMA = """
CREATE TABLE IF NOT EXISTS orders (id BIGINT PRIMARY KEY, item TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS outbox (order_id BIGINT PRIMARY KEY, event TEXT NOT NULL);
"""

producer = Producer({"bootstrap.servers": "localhost:9092", "acks": "all", "delivery.timeout.ms": 5000})


def publish(order_id: int, event: str) -> None:
    """Returns when Kafka has stored the event, or raises KafkaException."""
    results = []
    producer.produce("orders", key=str(order_id), value=event, on_delivery=lambda error, _: results.append(error))
    producer.flush()
    if results[0] is not None:
        raise KafkaException(results[0])


def place(order_id: int, item: str) -> None:
    event = json.dumps({"id": order_id, "item": item})
    with closing(psycopg2.connect(DATABASE)) as database:
        cursor = database.cursor()
        cursor.execute("INSERT INTO orders VALUES (%s, %s)", (order_id, item))
        cursor.execute("INSERT INTO outbox VALUES (%s, %s)", (order_id, event))
        database.commit()


def relay() -> None:
    while True:
        time.sleep(2)
        try:
            with closing(psycopg2.connect(DATABASE)) as database:
                database.autocommit = True
                cursor = database.cursor()
                cursor.execute("SELECT order_id, event FROM outbox ORDER BY order_id")
                for order_id, event in cursor.fetchall():
                    publish(order_id, event)
                    cursor.execute("DELETE FROM outbox WHERE order_id = %s", (order_id,))
        except (psycopg2.Error, KafkaException) as error:
            print("the relay will retry:", error)


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            place(order["id"], order["item"])
            self.send_response(201)
        except (psycopg2.Error, KafkaException) as error:
            print("order failed:", error)
            self.send_response(503)
        self.send_header("Content-Length", "0")
        self.end_headers()


def main() -> None:
    with closing(psycopg2.connect(DATABASE)) as database:
        database.cursor().execute(SCHEMA)
        database.commit()
    threading.Thread(target=relay, daemon=True).start()
    HTTPServer(("", 8080), Orders).serve_forever()


main()
