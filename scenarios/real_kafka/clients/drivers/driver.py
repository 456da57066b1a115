"""Drives the Python library that the argument names. README.md has the protocol."""

from __future__ import annotations

import asyncio
import base64
import importlib
import socket
import sys
import threading
from collections.abc import Coroutine
from typing import Any

Settings = dict[str, str]
Headers = list[tuple[str, bytes]]
HOST = socket.create_connection(("127.0.0.1", 1))
TIMED_OUT, NETWORK_EXCEPTION = 7, 13


def say(verb: str, *words: object) -> None:
    raw = (each if each is None or isinstance(each, bytes) else str(each).encode() for each in words)
    encoded = (b"-" if each is None else base64.b64encode(each) for each in raw)
    HOST.sendall(b" ".join([verb.encode(), *encoded]) + b"\n")


def keywords(settings: Settings) -> dict[str, Any]:
    named = {"true": True, "false": False}
    return {name.replace(".", "_"): int(value) if value.lstrip("-").isdigit() and not name.endswith(".id")
            else named.get(value.lower(), value) for name, value in settings.items()}


class KafkaPython:
    module = "kafka"
    delivers: tuple[str, ...] = ()

    def __init__(self) -> None:
        self.kafka: Any = importlib.import_module(self.module)
        self.producer: Any = None
        self.consumer: Any = None

    def code_of(self, error: Any) -> int:
        if "Timeout" in type(error).__name__:
            return TIMED_OUT
        return getattr(error, "errno", None) or NETWORK_EXCEPTION

    def create_producer(self, settings: Settings) -> None:
        self.producer = self.kafka.KafkaProducer(**keywords(settings))

    def send(self, number: int, topic: str, key: bytes, value: bytes, headers: Headers) -> None:
        future = self.producer.send(topic, value, key, headers)
        future.add_callback(lambda stored: say("acked", number, stored.partition, stored.offset))
        future.add_errback(lambda error: say("failed", number, self.code_of(error), error))

    def transact(self, method: str) -> None:
        getattr(self.producer, method)()

    def close_producer(self) -> None:
        self.producer.close(30)

    def create_consumer(self, topics: list[str], settings: Settings) -> None:
        self.consumer = self.kafka.KafkaConsumer(*topics, **keywords(settings))

    def next_batches(self) -> Any:
        return self.consumer.poll(500)

    def poll(self) -> None:
        for batch in self.next_batches().values():
            for each in batch:
                say("record", each.topic, each.partition, each.offset, each.key, each.value)

    def commit(self) -> None:
        self.consumer.commit()

    def fail(self) -> None:
        """The application has the poll loop, so the library learns nothing of the exception."""

    def close_consumer(self) -> None:
        self.consumer.close()


class Aiokafka(KafkaPython):
    module = "aiokafka"
    delivers = ("single",)

    def __init__(self) -> None:
        super().__init__()
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def wait_for(self, work: Coroutine[Any, Any, Any]) -> Any:
        return asyncio.run_coroutine_threadsafe(work, self.loop).result()

    async def started(self, kind: Any, settings: Settings, *topics: str) -> Any:
        client = kind(*topics, **keywords(settings))
        await client.start()
        return client

    def create_producer(self, settings: Settings) -> None:
        self.producer = self.wait_for(self.started(self.kafka.AIOKafkaProducer, settings))

    def send(self, number: int, topic: str, key: bytes, value: bytes, headers: Headers) -> None:
        def report(future: Any) -> None:
            if error := future.exception():
                say("failed", number, self.code_of(error), error)
            else:
                say("acked", number, getattr(future.result(), "partition", -1), getattr(future.result(), "offset", -1))

        async def hand_over() -> None:
            (await self.producer.send(topic, value, key, headers=headers)).add_done_callback(report)

        self.wait_for(hand_over())

    def transact(self, method: str) -> None:
        if method != "init_transactions":  # start() has done that.
            self.wait_for(getattr(self.producer, method)())

    def close_producer(self) -> None:
        self.wait_for(self.producer.stop())

    def create_consumer(self, topics: list[str], settings: Settings) -> None:
        self.consumer = self.wait_for(self.started(self.kafka.AIOKafkaConsumer, settings, *topics))

    def next_batches(self) -> Any:
        return self.wait_for(self.consumer.getmany(timeout_ms=500, max_records=1))

    def commit(self) -> None:
        self.wait_for(self.consumer.commit())

    def close_consumer(self) -> None:
        self.wait_for(self.consumer.stop())


class Librdkafka(KafkaPython):
    module = "confluent_kafka"
    delivers = ("single",)
    in_hand: Any = None
    stores_offsets = False

    def code_of(self, error: Any) -> int:
        own = error.args[0] if isinstance(error, Exception) and error.args else error
        if not isinstance(own, self.kafka.KafkaError):
            return NETWORK_EXCEPTION
        return TIMED_OUT if "TIMED_OUT" in own.name() else int(own.code()) if own.code() >= -1 else NETWORK_EXCEPTION

    def create_producer(self, settings: Settings) -> None:
        def report_deliveries() -> None:
            while True:
                self.producer.poll(10)

        self.producer = self.kafka.Producer({name.removesuffix(".class"): value for name, value in settings.items()})
        threading.Thread(target=report_deliveries, daemon=True).start()

    def send(self, number: int, topic: str, key: bytes, value: bytes, headers: Headers) -> None:
        def report(error: Any, stored: Any) -> None:
            if error:
                say("failed", number, self.code_of(error), error.str())
            else:
                say("acked", number, stored.partition(), -1 if stored.offset() is None else stored.offset())

        self.producer.produce(topic, value, key, headers=headers, on_delivery=report)

    def close_producer(self) -> None:
        self.producer.flush(30)
        self.producer.purge()
        self.producer.flush(1)

    def create_consumer(self, topics: list[str], settings: Settings) -> None:
        self.stores_offsets = settings.get("enable.auto.offset.store", "").lower() == "false"
        self.consumer = self.kafka.Consumer(settings)
        self.consumer.subscribe(topics)

    def finish_record(self) -> None:
        record, self.in_hand = self.in_hand, None
        if record is not None and self.stores_offsets:
            self.consumer.store_offsets(record)

    def poll(self) -> None:
        self.finish_record()
        record = self.consumer.poll(0.5)
        if record is not None and not record.error():
            self.in_hand = record
            say("record", record.topic(), record.partition(), record.offset(), record.key(), record.value())

    def commit(self) -> None:
        self.consumer.commit(self.in_hand, asynchronous=False)

    def fail(self) -> None:
        self.in_hand = None

    def close_consumer(self) -> None:
        self.finish_record()
        self.consumer.close()


def pairs(words: list[Any]) -> list[tuple[str, Any]]:
    return [(name.decode(), value) for name, value in zip(words[::2], words[1::2], strict=False)]


def execute(library: KafkaPython, verb: str, words: list[Any]) -> tuple[str, ...]:
    """Returns the arguments of the reply."""
    transactions = {"init": "init_transactions", "begin": "begin_transaction",
                    "commit-transaction": "commit_transaction", "abort-transaction": "abort_transaction"}
    if verb == "producer":
        library.create_producer({name: value.decode() for name, value in pairs(words)})
    elif verb == "consumer":
        library.create_consumer(words[0].decode().split(","), {name: each.decode() for name, each in pairs(words[1:])})
        return library.delivers
    elif verb == "send":
        library.send(int(words[0]), words[1].decode(), words[2], words[3], pairs(words[4:]))
    elif verb in transactions:
        library.transact(transactions[verb])
    else:
        getattr(library, verb.replace("-", "_"))()
    return ()


def main() -> None:
    library = {"kafka-python": KafkaPython, "aiokafka": Aiokafka, "confluent-kafka": Librdkafka}[sys.argv[1]]()
    for line in HOST.makefile():
        verb, *words = line.rstrip("\n").split(" ")
        try:
            say("ok", *execute(library, verb, [None if each == "-" else base64.b64decode(each) for each in words]))
        except Exception as error:  # noqa: BLE001  The caller gets every error of the library as an answer.
            if verb == "poll":  # The libraries' own examples log this and poll again.
                print(repr(error), file=sys.stderr, flush=True)
                say("ok")
            else:
                say("error", library.code_of(error), error)


main()
