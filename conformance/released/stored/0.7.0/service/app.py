"""A consumer of `orders` for test_service_test.py. Usage: delivery_worker.py EFFECT [OPTION...]

Without options it is correct: it retries an idempotent write, and then commits the offset.
"""
import contextlib
import functools
import json
import os
import socket
import sys
import threading
import time
from typing import Any

import psycopg2
from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition

EFFECT, *OPTIONS = sys.argv[1:]
IDEMPOTENT = "not-idempotent" not in OPTIONS
Order = dict[str, int]
SEEN: set[int] = set()


@functools.cache
def connection(thread: int) -> Any:
    database = psycopg2.connect("host=localhost dbname=shop user=app password=example-password")
    database.autocommit = True
    return database


def execute(statement: str, order: Order) -> Any:
    try:
        cursor = connection(threading.get_ident()).cursor()
        cursor.execute(statement, order)
        return cursor
    except psycopg2.Error:
        if "never-reconnect" not in OPTIONS:
            connection.cache_clear()
        raise


def exchange(address: tuple[str, int], request: str, success: bytes) -> None:
    with socket.create_connection(address, timeout=10) as peer:
        peer.sendall(request.encode())
        if not peer.recv(4096).startswith(b"HTTP" if "ignores-status" in OPTIONS else success):
            raise OSError("the request failed")


def row(order: Order) -> None:
    unless_there = " WHERE NOT EXISTS (SELECT 1 FROM invoices WHERE order_id = %(id)s)" if IDEMPOTENT else ""
    execute("INSERT INTO invoices (order_id) SELECT %(id)s" + unless_there, order)


def dated(order: Order) -> None:
    """Skips an order from the future."""
    if order["time"] < time.time():
        row(order)


def counter(order: Order) -> None:
    unless_there = " WHERE NOT EXISTS (SELECT 1 FROM orders WHERE id = %(id)s)" if IDEMPOTENT else ""
    units = execute("SELECT units FROM stock", order).fetchone()[0] if "read-first" in OPTIONS else "units"
    execute(f"BEGIN; UPDATE stock SET units = {units} - 1{unless_there};"
            "INSERT INTO orders (id) VALUES (%(id)s) ON CONFLICT DO NOTHING; COMMIT", order)


def price(order: Order) -> None:
    execute("INSERT INTO prices VALUES (%(id)s, %(price)s) ON CONFLICT (id) DO UPDATE SET price = %(price)s", order)


def named(order: Order) -> None:
    """Its options begin with the names of a table and a column."""
    table, column = (f'"{name}"' for name in OPTIONS[:2])
    again = "NOTHING" if IDEMPOTENT else f"UPDATE SET {column} = {table}.{column} + 5"
    execute(f"CREATE TABLE IF NOT EXISTS {table} (id BIGINT PRIMARY KEY, {column} INT, made TIMESTAMP DEFAULT now())", order)
    execute(f"INSERT INTO {table} VALUES (%(id)s, 5) ON CONFLICT (id) DO {again}", order)


def cancel(order: Order) -> None:
    execute("DELETE FROM orders WHERE id = %(id)s", order)
    print("cancelled order", order["id"], flush=True)


def book(order: Order) -> None:
    execute("INSERT INTO orders SELECT %(id)s, CASE WHEN count(*) = 0 THEN 'failed' ELSE 'booked' END FROM seats "
            "ON CONFLICT DO NOTHING", order)


def sell(order: Order) -> None:
    """The stock lasts for the inputs of learning, but not for those of a random run."""
    execute("INSERT INTO orders SELECT %(id)s, CASE WHEN count(*) < 14 THEN 'sold' ELSE 'sold out' END FROM orders "
            "ON CONFLICT DO NOTHING", order)


def notify(order: Order) -> None:
    """Calls a gateway that takes GET, after it has marked the order as done."""
    try:
        execute("INSERT INTO orders (id) VALUES (%(id)s)", order)
    except psycopg2.IntegrityError:
        return
    exchange(("sms", 80), f"GET /send?order={order['id']} HTTP/1.1\r\nHost: sms\r\n\r\n", b"HTTP/1.1 2")


def transact(order: Order) -> None:
    """The offset is committed after the transaction, and not in it."""
    producer = Producer({"bootstrap.servers": "localhost:9092", "transactional.id": "app"})
    producer.init_transactions()
    producer.begin_transaction()
    producer.produce("invoices", json.dumps(order))
    producer.commit_transaction()


def enveloped(order: Order) -> None:
    schema = {"type": "struct", "fields": [{"type": "int64", "field": "order_id"}]}
    forward("invoices", json.dumps({"schema": schema, "payload": {"order_id": order["id"]}}).encode())


def total(order: Order) -> None:
    """Adds to a total in a changelog, as Kafka Streams does with at_least_once."""
    reader = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "restore", "enable.partition.eof": True})
    reader.assign([TopicPartition("totals", 0, OFFSET_BEGINNING)])
    key, value = str(order["id"]).encode(), 0
    while not (message := reader.poll(5.0)) or not message.error():
        if message and message.key() == key:
            value = int.from_bytes(message.value(), "big")
    reader.close()
    forward("totals", (value + 100).to_bytes(8, "big"), key)


def call(order: Order) -> None:
    body = json.dumps(order)
    key = f"Idempotency-Key: {order['id']}\r\n" if IDEMPOTENT else ""
    exchange(("payments", 80), f"POST /charges HTTP/1.1\r\nHost: payments\r\n{key}"
             f"Content-Length: {len(body)}\r\n\r\n{body}", b"HTTP/1.1 2")


def redis(order: Order) -> None:
    script = "return redis.call('INCRBY', 'sold', redis.call('SADD', 'seen', ARGV[1]))"
    words = ["EVAL", script, "0", str(order["id"])] if IDEMPOTENT else ["INCR", "sold"]
    exchange(("localhost", 6379), f"*{len(words)}\r\n" + "".join(f"${len(w)}\r\n{w}\r\n" for w in words), b":")


def mailed(order: Order) -> None:
    row(order)
    ping()


def ping() -> None:
    with contextlib.suppress(OSError):
        socket.create_connection(("mail.example.com", 443), timeout=10).close()


def relayed(order: Order) -> None:
    """Stores an invoice and a cursor with its serial id, which has a gap after a rollback."""
    execute("WITH new AS (INSERT INTO invoices (order_id) SELECT %(id)s WHERE NOT EXISTS "
            "(SELECT 1 FROM invoices WHERE order_id = %(id)s) RETURNING id) UPDATE stock SET units = new.id FROM new", order)


def windowed(order: Order) -> None:
    """Lowers the stock half a minute after the offset's commit."""
    threading.Timer(30, execute, ("UPDATE stock SET units = units - 2", order)).start()


def nothing(order: Order) -> None:
    pass


def parse(value: bytes) -> Order:
    if "avro" not in OPTIONS:
        return dict(json.loads(value))
    if "bare" in OPTIONS:
        value = bytes(5) + value
    if value[0] != 0:
        raise ValueError("expected the schema registry's magic byte")
    zigzag = sum((byte & 0x7F) << (7 * at) for at, byte in enumerate(value[5:]))  # the only field is a long
    return {"id": zigzag // 2}


def forward(topic: str, value: bytes, key: bytes = b"") -> None:
    producer = Producer({"bootstrap.servers": "localhost:9092", "delivery.timeout.ms": 0})
    results: list[object] = []
    while None not in results:
        producer.produce(topic, value, key or None, on_delivery=lambda error, _: results.append(error))
        producer.flush()


def handle(topic: str, value: bytes) -> None:
    try:
        order = parse(value)
    except ValueError:
        if "crash-on-malformed" in OPTIONS:
            raise
        return
    writes = (row, dated, counter, price, named, cancel, book, sell, notify, transact, enveloped, total, call, redis,
              mailed, relayed, windowed, nothing)
    write = {each.__name__: each for each in writes}[EFFECT]
    while True:
        try:
            if "asserts" in OPTIONS and order["id"] in SEEN:
                print("logquake: never redelivered", flush=True)
            SEEN.add(order["id"])
            return write(order)
        except (OSError, psycopg2.Error) as error:
            if "skips-conflict" in OPTIONS and isinstance(error, psycopg2.extensions.TransactionRollbackError):
                return
            if "dead-letter" in OPTIONS:
                return forward("orders-dlq", value)
            if "empty-dead-letter" in OPTIONS:
                return forward("orders-dlq", b'{"error": "a write failed"}')
            if "retry-topic" in OPTIONS and topic == "orders":
                return forward("orders-retry", value)
            time.sleep(5)


def handle_and_commit(consumer: Consumer, message: Any) -> None:
    handle(message.topic(), message.value())
    consumer.commit(message, asynchronous=False)


def consume(topic: str, delay: float) -> None:
    consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": topic,
                         "auto.offset.reset": "latest" if "no-commit" in OPTIONS else "earliest",
                         "enable.auto.commit": False, "session.timeout.ms": 10000, "fetch.wait.max.ms": 5000})
    consumer.subscribe([topic])
    while True:
        message = consumer.poll(5.0)
        if message is None or message.error():
            continue
        if "threads" in OPTIONS:
            threading.Thread(target=handle_and_commit, args=(consumer, message)).start()
            continue
        if "spin-on-malformed" in OPTIONS and not message.value().endswith(b"}"):
            consumer.seek(TopicPartition(topic, message.partition(), message.offset()))
            continue
        time.sleep(delay)
        if "commit-first" in OPTIONS:
            consumer.commit(message, asynchronous=False)
        handle(topic, message.value())
        if "commit-first" not in OPTIONS and "no-commit" not in OPTIONS:
            consumer.commit(message, asynchronous=False)


if "retry-topic" in OPTIONS:
    threading.excepthook = lambda _: os._exit(1)  # a commit fails after max.poll.interval.ms
    threading.Thread(target=consume, args=("orders-retry", 3), daemon=True).start()
if EFFECT == "mailed":
    ping()
consume("orders", 0)
