"""A threaded HTTP service for test_service_attacks.py. Usage: delivery_shop.py DESIGN [fixed]

Each design handles POST /orders, and has one bug unless it is fixed. A test finds the line of that
bug by the comment "bug: DESIGN".
"""
import json
import sys
import threading
import time
import urllib.request
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import psycopg2
from confluent_kafka import Consumer, KafkaException, Producer

DESIGN, FIXED = sys.argv[1], "fixed" in sys.argv
DATABASE = "host=localhost dbname=shop user=app password=example-password"
SEEN: set[str] = set()
producer = Producer({"bootstrap.servers": "localhost:9092", "delivery.timeout.ms": 5000,
                     "acks": "1" if DESIGN == "leader_ack" and not FIXED else "all"})


@contextmanager
def transaction() -> Iterator[Any]:
    with closing(psycopg2.connect(DATABASE)) as database:
        yield database.cursor()
        database.commit()


def is_new(sql: Any, order: int) -> bool:
    sql.execute("INSERT INTO orders VALUES (%s, 'new') ON CONFLICT DO NOTHING", [order])
    return bool(sql.rowcount)


def await_sends(results: list[Any]) -> None:
    while not results:
        producer.flush()
    if results[0] is not None:
        raise KafkaException(results[0])


def charge(order: int, headers: dict[str, str]) -> urllib.request.Request:
    return urllib.request.Request("http://payments/charges", json.dumps({"id": order}).encode(), headers)


def ignored_key(order: int, key: str) -> int:
    with transaction() as sql:
        if not FIXED or is_new(sql, order):
            sql.execute("INSERT INTO invoices (order_id) VALUES (%s)", [order])  # bug: ignored_key
    return 201


def dropped_key(order: int, key: str) -> int:
    request = charge(order, {"Idempotency-Key": key} if FIXED else {})
    urllib.request.urlopen(request, timeout=10).close()  # bug: dropped_key
    return 201


def key_first(order: int, key: str) -> int:
    if key not in SEEN or FIXED:
        SEEN.add(key)
        with transaction() as sql:
            sql.execute("INSERT INTO orders VALUES (%s, 'new') ON CONFLICT DO NOTHING", [order])  # bug: key_first
    return 201


def lost_update(order: int, key: str) -> int:
    with transaction() as sql:
        sql.execute("SELECT units FROM stock" + (" FOR UPDATE" if FIXED else ""))
        sql.execute("UPDATE stock SET units = %s", [sql.fetchone()[0] - 1])  # bug: lost_update
    return 201


def oversold(order: int, key: str) -> int:
    with transaction() as sql:
        sql.execute("SELECT units FROM stock")
        if sql.fetchone()[0] < 1:
            return 409
        sql.execute("UPDATE stock SET units = units - 1" + (" WHERE units > 0" if FIXED else ""))  # bug: oversold
        return 201 if sql.rowcount else 409


def check_then_insert(order: int, key: str) -> int:
    with transaction() as sql:
        sql.execute("SELECT 1 FROM invoices WHERE order_id = %s", [order])
        if sql.rowcount or (FIXED and not is_new(sql, order)):
            return 409
        sql.execute("INSERT INTO invoices (order_id) VALUES (%s)", [order])  # bug: check_then_insert
    return 201


def two_relays(order: int, key: str) -> int:
    with transaction() as sql:
        is_new(sql, order)
    return 201


def relay() -> None:
    while True:
        time.sleep(2)
        with suppress(psycopg2.Error, KafkaException), transaction() as sql:
            sql.execute("SELECT id FROM orders WHERE status = 'new'" + (" FOR UPDATE SKIP LOCKED" if FIXED else ""))
            for (order,) in sql.fetchall():
                results: list[Any] = []
                note = lambda error, _, results=results: results.append(error)
                producer.produce("orders", json.dumps({"id": order}), on_delivery=note)  # bug: two_relays
                await_sends(results)
                sql.execute("UPDATE orders SET status = 'sent' WHERE id = %s", [order])


def leader_ack(order: int, key: str) -> int:
    results: list[Any] = []
    value = json.dumps({"id": order})
    producer.produce("orders", value, on_delivery=lambda error, _: results.append(error))  # bug: leader_ack
    await_sends(results)
    return 201


def lazy_commit(order: int, key: str) -> int:
    with transaction() as sql:
        sql.execute("SET synchronous_commit = " + ("on" if FIXED else "off"))
        sql.execute("INSERT INTO orders VALUES (%s, 'new') ON CONFLICT DO NOTHING", [order])  # bug: lazy_commit
    return 201


def ignored_commit(order: int, key: str) -> int:
    with closing(psycopg2.connect(DATABASE)) as database:
        sql = database.cursor()
        sql.execute("INSERT INTO orders VALUES (%s, 'new') ON CONFLICT DO NOTHING", [order])  # bug: ignored_commit
        with suppress(*([] if FIXED else [psycopg2.Error])):
            database.commit()
    return 201


def consume() -> None:
    consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "billing", "enable.auto.commit": False,
                         "auto.offset.reset": "latest" if DESIGN == "latest" and not FIXED else "earliest",
                         "session.timeout.ms": 10000, "fetch.wait.max.ms": 5000})
    consumer.subscribe(["orders"])  # bug: latest
    while True:
        if (message := consumer.poll(5.0)) is None or message.error():
            continue
        while not bill(message.value()):
            time.sleep(5)
        with suppress(KafkaException):
            consumer.commit(message, asynchronous=False)


def bill(value: bytes) -> bool:
    timeout = None if DESIGN == "no_timeout" and not FIXED else 10
    try:
        order = json.loads(value)["id"]
        request = charge(order, {"Idempotency-Key": str(order)})
        urllib.request.urlopen(request, timeout=timeout).close()  # bug: no_timeout
    except OSError:
        return False
    except ValueError:
        print("skipping a malformed record")
    return True


class Shop(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["id"]
        try:
            status = globals().get(DESIGN, leader_ack)(order, self.headers.get("Idempotency-Key", str(order)))
        except (OSError, psycopg2.Error, KafkaException):
            status = 503
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()


if DESIGN in ("two_relays", "latest", "no_timeout"):
    threading.Thread(target=relay if DESIGN == "two_relays" else consume, daemon=True).start()
ThreadingHTTPServer(("", 8080), Shop).serve_forever()
