"""kafka-python, from 2.2 on: earlier releases have neither idempotence nor read_committed."""
import logging
from collections.abc import Callable
from os import environ
from typing import Any

import kafka
from adapter import BROKERS, NAME, Record, Recoverable, delivered, report
from kafka import TopicPartition, errors

logging.basicConfig(level=logging.DEBUG if "DEBUG" in environ else logging.ERROR)
COMMON = {"bootstrap_servers": BROKERS.split(","), "client_id": NAME}


def call(function: Callable[..., Any], *arguments: object, **keywords: object) -> Any:
    try:
        return function(*arguments, **keywords)
    except errors.IllegalStateError:
        raise
    except errors.KafkaError as error:
        raise Recoverable(repr(error)) from error


def offsets_of(positions: dict[int, int]) -> dict[Any, Any]:
    return {TopicPartition("in", partition): kafka.OffsetAndMetadata(offset, "", -1)
            for partition, offset in positions.items()}


class Producer:
    def __init__(self, is_transactional: bool) -> None:
        self.client = call(kafka.KafkaProducer, **COMMON, enable_idempotence=True, acks="all", retries=2**31 - 1,
                           request_timeout_ms=5000, linger_ms=int(environ["LINGER_MS"]),
                           compression_type=None if environ["COMPRESSION"] == "none" else environ["COMPRESSION"],
                           transactional_id=NAME if is_transactional else None)
        if is_transactional:
            self.client.init_transactions()

    def send(self, record_id: str, partition: int, padding: bytes) -> None:
        future = call(self.client.send, "out", f"{record_id} ".encode() + padding, partition=partition)
        future.add_callback(lambda stored: report("acked", record_id, f"out-{partition}", stored.offset))
        future.add_errback(lambda error: report("failed", record_id, repr(error)))

    def flush(self) -> None:
        call(self.client.flush)

    def close(self) -> None:
        call(self.client.close)

    def begin(self) -> None:
        self.client.begin_transaction()

    def send_offsets(self, positions: dict[int, int], group: object) -> None:
        call(self.client.send_offsets_to_transaction, offsets_of(positions), group)

    def commit(self) -> None:
        call(self.client.commit_transaction)

    def abort(self) -> None:
        self.client.abort_transaction()


class Listener(kafka.ConsumerRebalanceListener):  # type: ignore[misc]
    def on_partitions_assigned(self, assigned: list[Any]) -> None:
        for each in assigned:
            report("assigned", f"in-{each.partition}")

    def on_partitions_revoked(self, revoked: list[Any]) -> None:
        for each in revoked:
            report("revoked", f"in-{each.partition}")


class Consumer:
    def __init__(self) -> None:
        self.client = call(kafka.KafkaConsumer, **COMMON, group_id="group", isolation_level="read_committed",
                           auto_offset_reset=environ["RESET"], enable_auto_commit=environ["COMMIT"] == "auto",
                           auto_commit_interval_ms=1000, session_timeout_ms=6000, heartbeat_interval_ms=1000,
                           request_timeout_ms=15000, max_poll_records=20)
        self.client.subscribe(["in"], listener=Listener())

    def poll(self, timeout_ms: int) -> list[Record]:
        batches = call(self.client.poll, timeout_ms).values()
        return [delivered(each.value, each.partition, each.offset) for batch in batches for each in batch]

    def commit(self, positions: dict[int, int]) -> None:
        call(self.client.commit, offsets_of(positions))

    def seek(self, partition: int, offset: int) -> None:
        self.client.seek(TopicPartition("in", partition), offset)

    def pause(self, partition: int) -> None:
        self.client.pause(TopicPartition("in", partition))

    def resume(self, partition: int) -> None:
        self.client.resume(TopicPartition("in", partition))

    def group_metadata(self) -> object:
        return self.client.group_metadata() if hasattr(self.client, "group_metadata") else "group"

    def close(self) -> None:
        call(self.client.close)
