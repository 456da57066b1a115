"""Services for test_designs.py, with and without planted bugs. Usage: design_app.py FUNCTION [ARGUMENT]"""
from __future__ import annotations

import http.client
import json
import os
import pathlib
import struct
import sys
import threading
import time
import urllib.request
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pymysql  # type: ignore[import-untyped]
from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    KafkaError,
    KafkaException,
    Message,
    Producer,
    TopicPartition,
)
from confluent_kafka.admin import AdminClient, NewTopic

BROKERS = {"bootstrap.servers": "kafka:9092", "log_level": 3}
CALL_ERRORS = (OSError, http.client.HTTPException)


class Service:
    def __init__(self) -> None:
        self.producer = Producer(BROKERS | {"enable.idempotence": True})
        self.consumer = Consumer(BROKERS | {"group.id": "app", "auto.offset.reset": "earliest",
                                            "enable.auto.commit": False, "session.timeout.ms": 6000})
        self.consumer.subscribe(["in"])

    def poll(self) -> list[Message]:
        message = self.consumer.poll(0.5)
        return [] if message is None or message.error() else [message]

    def messages(self, commits: bool = True) -> Iterator[Message]:
        """Commits each message when the caller asks for the next."""
        while True:
            for message in self.poll():
                yield message
                if commits:
                    self.commit(message)

    def commit(self, message: Message) -> None:
        try:
            self.consumer.commit(message, asynchronous=False)
        except KafkaException as error:
            print("commit failed:", error)

    def try_send(self, value: bytes | str, topic: str = "out", headers: Any = None) -> bool:
        errors = []
        self.producer.produce(topic, value, headers=headers or [], on_delivery=lambda error, _: errors.append(error))
        self.producer.flush()
        return errors[0] is None

    def send(self, value: bytes | str, topic: str = "out", headers: Any = None) -> None:
        while not self.try_send(value, topic, headers):
            time.sleep(0.2)


def id_of(message: Message) -> int:
    return int(json.loads(message.value())["id"])


def invoice(number: int) -> str:
    return json.dumps({"order": number})


def post(url: str, body: str, headers: dict[str, str] | None = None) -> Any:
    request = urllib.request.Request(url, body.encode(), {"Content-Type": "application/json"} | (headers or {}))
    with urllib.request.urlopen(request, timeout=2) as response:
        return json.load(response)


def bill(mode: str = "correct") -> None:
    service = Service()
    for message in service.messages(commits=mode != "commit-first"):
        number = id_of(message)
        if mode == "commit-first":
            service.commit(message)
        if mode == "swallow" or (mode == "dead-letter" and number % 5):
            if not service.try_send(invoice(number)) and mode == "dead-letter":
                service.send(message.value(), "in.DLT")
        elif mode in ("dead-letter", "all-dead"):
            service.send(message.value(), "in.DLT")
        elif mode == "binary":
            service.send(b"\x08" + bytes([number]), headers=message.headers())
        elif not (mode == "large-only" and number <= 4) and not (mode == "drop-7" and number == 7):
            service.send(invoice(number))


def resend() -> None:
    """Retries as KafkaJS does: without idempotence, and with a new timestamp."""
    service = Service()
    service.producer = Producer(BROKERS | {"retries": 0})
    for message in service.messages():
        service.send(invoice(id_of(message)))


def avro(mode: str = "correct") -> None:
    """Reads {id: long, ...} and writes {order: long}, for numbers below 64."""
    schema = {"type": "record", "name": "Invoice", "fields": [{"name": "order", "type": "long"}]}
    schema_id = post("http://schema-registry:8081/subjects/out-value/versions",
                     json.dumps({"schema": json.dumps(schema)}))["id"]
    service = Service()
    for message in service.messages():
        number = message.value()[5] // 2
        assert message.value()[6:] == b"\x02\x02\x06tea", message.value()
        if mode == "correct" or number != 7:
            service.send(struct.pack(">bIB", 0, schema_id, 2 * number))


def charge(mode: str = "correct") -> None:
    service = Service()
    for message in service.messages():
        number = id_of(message)
        while True:
            try:
                post(f"{os.environ.get('URL', 'http://payments:8080')}/charges/{number}?order={number}",
                     invoice(number), {"Idempotency-Key": str(number)})
                break
            except CALL_ERRORS as error:
                print("charge failed:", error)
                if mode == "swallow":
                    break
                time.sleep(0.2)


def payments() -> None:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(201)
            self.send_header("Content-Length", "2")
            self.end_headers()
            self.wfile.write(b"{}")

    HTTPServer(("", 8080), Handler).serve_forever()


def gateway(mode: str = "alone") -> None:
    """Sends each request to the topic `in`, and answers 500 if that fails."""
    producer = Producer(BROKERS | {"enable.idempotence": True})

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            errors = []
            producer.produce("in", self.rfile.read(int(self.headers["Content-Length"])),
                             on_delivery=lambda error, _: errors.append(error))
            producer.flush()
            self.send_response(500 if errors[0] else 201)
            self.send_header("Content-Length", "0")
            self.end_headers()

    if mode == "and-bill":
        threading.Thread(target=bill).start()
    HTTPServer(("", 8080), Handler).serve_forever()


def outbox(mode: str = "correct") -> None:
    """Stores each request in a table before it answers. A relay sends the rows, and marks them."""
    def execute(statement: str, *values: int) -> Any:
        with pymysql.connect(host="database", user="app", database="shop", autocommit=True) as database:
            cursor = database.cursor()
            cursor.execute(statement, values)
            return cursor.fetchall()

    def relay() -> None:
        service = Service()
        while True:
            time.sleep(12)
            for (number,) in execute("SELECT id FROM outbox WHERE sent = 0"):
                if mode == "correct" or number != 7:
                    service.send(invoice(number))
                execute("UPDATE outbox SET sent = 1 WHERE id = %s", number)

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            execute("INSERT IGNORE INTO outbox VALUES (%s, 0)", request["id"])
            self.send_response(201)
            self.send_header("Content-Length", "0")
            self.end_headers()

    threading.Thread(target=relay).start()
    HTTPServer(("", 8080), Handler).serve_forever()


def create_topic() -> None:
    admin = AdminClient(BROKERS)
    admin.create_topics([NewTopic("made", 1, 3)])["made"].result()
    print(sorted(admin.list_topics().topics))


def create_topic_or_hang() -> None:
    try:
        create_topic()
    except KafkaException as error:
        assert error.args[0].str() == "Topic 'made' already exists."
        time.sleep(3600)


def create_table() -> None:
    with pymysql.connect(host="database", user="app", database="shop") as database:
        database.cursor().execute("CREATE TABLE made (id INT PRIMARY KEY)")


def list_groups() -> None:
    AdminClient(BROKERS).list_groups(timeout=20)


def send_to_misspelt_topic() -> None:
    producer = Producer(BROKERS | {"allow.auto.create.topics": False})
    producer.produce("inn", '{"id": 100}')
    producer.flush(3)
    print("done")


def store(mode: str = "correct") -> None:
    for message in Service().messages():
        while True:
            try:
                with pymysql.connect(host="database", user="app", database="shop", autocommit=True,
                                     connect_timeout=2, read_timeout=2) as database:
                    database.cursor().execute("INSERT IGNORE INTO items VALUES (%s)", [id_of(message)])
                break
            except pymysql.MySQLError as error:
                print("insert failed:", error)
                if mode == "swallow":
                    break
                time.sleep(0.2)


def spool(period: str) -> None:
    """Stores each order in a file, commits it, and sends the files later."""
    service, due = Service(), time.monotonic() + int(period)
    while True:
        for message in service.poll():
            pathlib.Path(f"/data/{id_of(message)}").touch()
            for path in (f"/data/{id_of(message)}", "/data"):
                os.fsync(descriptor := os.open(path, os.O_RDONLY))
                os.close(descriptor)
            service.commit(message)
        if time.monotonic() > due:
            due = time.monotonic() + int(period)
            for name in os.listdir("/data"):
                service.send(invoice(int(name)))
                os.remove(f"/data/{name}")


def buffer_from_latest(commits_at: str = "") -> None:
    """Starts at the end of the log, holds back 14 records, and commits only after that id."""
    service, held = Service(), []
    service.consumer.close()
    service.consumer = Consumer(BROKERS | {"group.id": "app", "enable.auto.commit": False, "session.timeout.ms": 6000})
    service.consumer.subscribe(["in"])
    for message in service.messages(commits=False):
        held.append(id_of(message))
        while len(held) >= 15:
            service.send(invoice(held.pop()))
        if str(id_of(message)) == commits_at:
            service.consumer.commit(asynchronous=False)


def restore(topic: str) -> None:
    """Reads a topic to its end once, as Kafka Streams does with a changelog."""
    reader = Consumer(BROKERS | {"group.id": "restore", "enable.auto.commit": False, "enable.partition.eof": True})
    reader.assign([TopicPartition(topic, 0, OFFSET_BEGINNING)])
    while not ((message := reader.poll(1.0)) and message.error() and message.error().code() == KafkaError._PARTITION_EOF):
        pass
    reader.close()
    bill()


globals()[sys.argv[1]](*sys.argv[2:])
