"""Ten designs from public bug reports, each with its bug and with the fix: services.py NAME bug|fixed.

Each docstring names the report and the harm that `logquake test` must find. They were written before the first run.
"""

import contextlib
import json
import os
import queue
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import psycopg2
from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

IS_FIXED = sys.argv[2] == "fixed"
KAFKA = {"bootstrap.servers": "kafka:9092"}
STORE = "INSERT INTO orders VALUES (%s, %s) ON CONFLICT DO NOTHING"
Order = dict[str, Any]


@contextlib.contextmanager
def transaction() -> Iterator[Any]:
    with contextlib.closing(psycopg2.connect("host=postgres dbname=shop user=app password=example-password")) as connection:
        yield connection.cursor()
        connection.commit()


def store(order: Order) -> None:
    with transaction() as sql:
        sql.execute(STORE, (order["id"], order["item"]))


def consumer(**more: object) -> Any:
    settings = {"group.id": "app", "auto.offset.reset": "earliest", "enable.auto.commit": False, "session.timeout.ms": 6000}
    return Consumer(KAFKA | settings | {name.replace("_", "."): value for name, value in more.items()})


def records(source: Any, **callbacks: object) -> Iterator[tuple[Any, Order]]:
    source.subscribe(["orders"], **callbacks)
    while True:
        message = source.poll(1)
        if message is None or message.error():
            continue
        try:
            order = json.loads(message.value())
        except ValueError:
            continue
        yield message, order


def send(producer: Any, order: Order) -> bool:
    errors: list[object] = []
    producer.produce("events", json.dumps(order), on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    return errors == [None]


def in_background(work: Callable[[], None]) -> None:
    threading.excepthook = lambda _: os._exit(1)
    threading.Thread(target=work, daemon=True).start()


def serve(take: Callable[[Order], bool]) -> None:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            try:
                is_taken = take(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            except psycopg2.Error:
                is_taken = False
            self.send_response(201 if is_taken else 503)
            self.send_header("Content-Length", "0")
            self.end_headers()
    HTTPServer(("", 8080), Handler).serve_forever()


def outbox(publish: Callable[[Any, int, Order], None], pending: str = "SELECT id, payload FROM outbox ORDER BY id") -> None:
    def take(order: Order) -> bool:
        with transaction() as sql:
            sql.execute(STORE, (order["id"], order["item"]))
            if sql.rowcount:
                sql.execute("INSERT INTO outbox (payload) VALUES (%s)", (json.dumps(order),))
        return True

    def relay() -> None:
        producer = Producer(KAFKA | {"enable.idempotence": True, "message.timeout.ms": 10000})
        with contextlib.closing(psycopg2.connect("host=postgres dbname=shop user=app password=example-password")) as connection:
            connection.autocommit = True
            sql = connection.cursor()
            # Only one copy relays.
            sql.execute("SELECT pg_advisory_lock(1)")
            while True:
                sql.execute(pending)
                for row, payload in sql.fetchall():
                    publish(producer, row, json.loads(payload))
                time.sleep(2)
    in_background(relay)
    serve(take)


def delete(row: int) -> None:
    with transaction() as sql:
        sql.execute("DELETE FROM outbox WHERE id = %s", (row,))


def auto_commit() -> None:
    """apache/kafka#207: the commit thread stores the offset of a record that is being processed. Lost."""
    source = consumer(enable_auto_commit=True, enable_auto_offset_store=not IS_FIXED)
    for message, order in records(source):
        store(order)
        if IS_FIXED:
            source.store_offsets(message)


def highest_seen() -> None:
    """confluentinc/parallel-consumer#827: it commits the highest offset that it has handed to a worker. Lost."""
    work: queue.Queue[Order] = queue.Queue()

    def worker() -> None:
        while True:
            store(work.get())
            work.task_done()
    in_background(worker)
    source = consumer()
    for message, order in records(source):
        work.put(order)
        if IS_FIXED:
            work.join()
        source.commit(message)


def commit_at_exit() -> None:
    """micronaut-projects/micronaut-kafka#14: it commits its position when it ends, also after a failure. Lost."""
    source = consumer()
    try:
        for message, order in records(source):
            store(order)
            source.commit(message, asynchronous=False)
    finally:
        if not IS_FIXED:
            source.commit(asynchronous=False)
        source.close()


def double_credit() -> None:
    """KanishJebaMathewM/Truxify#5780: a record that comes again credits the wallet again. Duplicated."""
    source = consumer()
    for message, order in records(source):
        with transaction() as sql:
            sql.execute(STORE, (order["id"], order["item"]))
            if sql.rowcount or not IS_FIXED:
                sql.execute("UPDATE wallets SET balance = balance + 25 WHERE owner = 'kim'")
        source.commit(message, asynchronous=False)


def off_by_one() -> None:
    """robinhood/faust#634: it stores the offset of the last record, and not that of the next. Duplicated."""
    def resume(source: Any, partitions: list[Any]) -> None:
        with transaction() as sql:
            sql.execute("SELECT part, next FROM positions")
            stored = dict(sql.fetchall())
        source.assign([TopicPartition("orders", each.partition, stored.get(each.partition, 0)) for each in partitions])

    source = consumer()
    for message, order in records(source, on_assign=resume):
        position = message.offset() + IS_FIXED
        with transaction() as sql:
            sql.execute("INSERT INTO positions VALUES (%s, %s) ON CONFLICT (part) DO UPDATE SET next = excluded.next "
                        "WHERE positions.next < excluded.next", (message.partition(), position))
            if sql.rowcount or not IS_FIXED:
                sql.execute("INSERT INTO invoices (order_id) VALUES (%s)", (order["id"],))
        source.commit(message)


def rejected_by_peer() -> None:
    """strimzi/strimzi-kafka-bridge#66: it commits a record that the peer has rejected. Lost."""
    source = consumer()
    for message, order in records(source):
        request = urllib.request.Request("https://api.partner.example/orders", message.value(), {"Idempotency-Key": str(order["id"])})
        with contextlib.suppress(*([] if IS_FIXED else [urllib.error.HTTPError])):
            urllib.request.urlopen(request, timeout=5).close()
        source.commit(message, asynchronous=False)


def early_answer() -> None:
    """PostHog/posthog#6881: a record that Kafka does not acknowledge is dropped after the caller has its answer. Lost."""
    producer = Producer(KAFKA | {"enable.idempotence": True, "message.timeout.ms": 8000})

    def take(order: Order) -> bool:
        if IS_FIXED:
            return send(producer, order)
        producer.produce("events", json.dumps(order))
        producer.poll(0)
        return True
    serve(take)


def no_delivery_report() -> None:
    """abpframework/abp#24340: the relay deletes a row without waiting for the delivery report. Lost."""
    def publish(producer: Any, row: int, order: Order) -> None:
        if not IS_FIXED:
            producer.produce("events", json.dumps(order))
            producer.poll(0)
        if not IS_FIXED or send(producer, order):
            delete(row)
    outbox(publish)


def swallowed_error() -> None:
    """KanishJebaMathewM/Truxify#11209: the relay takes a row as published although its send has failed. Lost."""
    def publish(producer: Any, row: int, order: Order) -> None:
        with contextlib.suppress(*([] if IS_FIXED else [Exception])):
            if not send(producer, order):
                raise KafkaException(f"row {row} was not delivered")
        delete(row)
    outbox(publish)


def claim_without_lease() -> None:
    """ow00us/sb11-mopl-team1#231: nobody takes a row back whose relay has died after claiming it. Lost."""
    def publish(producer: Any, row: int, order: Order) -> None:
        if send(producer, order):
            delete(row)
    expired = " OR claimed < now() - interval '30 seconds'" if IS_FIXED else ""
    outbox(publish, f"UPDATE outbox SET claimed = now() WHERE claimed IS NULL{expired} RETURNING id, payload")


globals()[sys.argv[1]]()
