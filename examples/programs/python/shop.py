"""POST /orders stores an order and publishes it to Kafka. Usage: shop.py dual-write|outbox"""
import json
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pymysql
from confluent_kafka import KafkaError, KafkaException, Message, Producer

USE_OUTBOX = {"dual-write": False, "outbox": True}[sys.argv[1]]
producer = Producer({"bootstrap.servers": "localhost:9092", "enable.idempotence": True})


def connect() -> pymysql.Connection:
    return pymysql.connect(host="localhost", user="app", password="example-password", database="shop", read_timeout=5)


def check_delivery(error: KafkaError | None, _: Message) -> None:
    if error:
        raise KafkaException(error)


def publish(event: str) -> None:
    producer.produce("orders", event, on_delivery=check_delivery)
    producer.flush()


def place(order: dict[str, object]) -> None:
    with connect() as database, database.cursor() as cursor:
        if not cursor.execute("INSERT IGNORE INTO orders VALUES (%(id)s, %(item)s)", order):
            return
        if USE_OUTBOX:
            cursor.execute("INSERT INTO outbox (event) VALUES (%s)", [json.dumps(order)])
            database.commit()
        else:
            database.commit()  # BUG: a crash after this line leaves an order without its event
            publish(json.dumps(order))


def relay_outbox() -> None:
    while True:
        time.sleep(1)
        try:
            with connect() as database, database.cursor() as cursor:
                cursor.execute("SELECT id, event FROM outbox ORDER BY id")
                for row_id, event in cursor.fetchall():
                    publish(event)
                    cursor.execute("DELETE FROM outbox WHERE id = %s", [row_id])
                    database.commit()
        except (pymysql.Error, KafkaException) as error:
            print("relay failed:", error)


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        try:
            place(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(204)
            self.end_headers()
        except (pymysql.Error, KafkaException) as error:
            self.send_error(503, explain=str(error))


if USE_OUTBOX:
    threading.Thread(target=relay_outbox, daemon=True).start()
ThreadingHTTPServer(("", 8080), Orders).serve_forever()
