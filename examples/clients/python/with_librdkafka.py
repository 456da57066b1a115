"""librdkafka, through confluent-kafka."""
from collections.abc import Callable
from os import environ
from typing import Any

import confluent_kafka
from adapter import BROKERS, NAME, Record, Recoverable, delivered, report
from confluent_kafka import KafkaException, TopicPartition


def on_error(error: Any) -> None:
    if error.fatal():
        raise KafkaException(error)


COMMON = {"bootstrap.servers": BROKERS, "client.id": NAME, "socket.timeout.ms": 5000, "error_cb": on_error}
if "DEBUG" in environ:
    COMMON["debug"] = environ["DEBUG"]


def call(function: Callable[..., Any], *arguments: object, **keywords: object) -> Any:
    while True:
        try:
            return function(*arguments, **keywords)
        except KafkaException as exception:
            error = exception.args[0]
            if error.fatal() or error.code() == confluent_kafka.KafkaError._FATAL:
                raise
            if not error.retriable():
                raise Recoverable(error) from exception


def offsets_of(positions: dict[int, int]) -> list[Any]:
    return [TopicPartition("in", partition, offset) for partition, offset in positions.items()]


class Producer:
    def __init__(self, is_transactional: bool) -> None:
        settings = {"enable.idempotence": True, "batch.size": 16384, "request.timeout.ms": 5000,
                    "linger.ms": environ["LINGER_MS"], "compression.type": environ["COMPRESSION"]}
        if is_transactional:
            settings["transactional.id"] = NAME
        self.client = confluent_kafka.Producer({**COMMON, **settings})
        if is_transactional:
            call(self.client.init_transactions)

    def send(self, record_id: str, partition: int, padding: bytes) -> None:
        def on_delivery(error: Any, message: Any) -> None:
            if error:
                report("failed", record_id, error)
            else:
                report("acked", record_id, f"out-{partition}", -1 if message.offset() is None else message.offset())

        value = f"{record_id} ".encode() + padding
        call(self.client.produce, "out", value, partition=partition, on_delivery=on_delivery)
        self.client.poll(0)

    def flush(self) -> None:
        while self.client.flush() > 0:
            pass

    def close(self) -> None:
        self.flush()  # destroying a producer drops its queue
        del self.client

    def begin(self) -> None:
        self.client.begin_transaction()

    def send_offsets(self, positions: dict[int, int], group: object) -> None:
        call(self.client.send_offsets_to_transaction, offsets_of(positions), group)

    def commit(self) -> None:
        call(self.client.commit_transaction)

    def abort(self) -> None:
        call(self.client.abort_transaction)


class Consumer:
    def __init__(self) -> None:
        settings = {"group.id": "group", "isolation.level": "read_committed", "auto.offset.reset": environ["RESET"],
                    "enable.auto.commit": environ["COMMIT"] == "auto", "auto.commit.interval.ms": 1000}
        if environ.get("PROTOCOL") == "consumer":
            settings["group.protocol"] = "consumer"
        else:
            settings |= {"session.timeout.ms": 6000, "heartbeat.interval.ms": 1000,
                         "partition.assignment.strategy": environ["ASSIGNOR"]}
        self.batch: list[Record] = []
        self.client = confluent_kafka.Consumer({**COMMON, **settings})
        self.client.subscribe(["in"], on_assign=self.on_assign, on_revoke=self.on_revoke)

    def on_assign(self, _: object, partitions: list[Any]) -> None:
        for each in partitions:
            report("assigned", f"in-{each.partition}")

    def on_revoke(self, _: object, partitions: list[Any]) -> None:
        for each in partitions:
            report("revoked", f"in-{each.partition}")
            self.batch = [record for record in self.batch if record.partition != each.partition]

    def poll(self, timeout_ms: int) -> list[Record]:
        self.batch = []
        while len(self.batch) < 20:
            message = call(self.client.poll, 0 if self.batch else timeout_ms / 1000)
            if message is None:
                break
            if message.error():
                on_error(message.error())
                report("error", message.error())
            else:
                self.batch.append(delivered(message.value(), message.partition(), message.offset()))
        return self.batch

    def commit(self, positions: dict[int, int]) -> None:
        for each in call(self.client.commit, offsets=offsets_of(positions), asynchronous=False):
            if each.error:
                raise Recoverable(each.error)

    def seek(self, partition: int, offset: int) -> None:
        call(self.client.seek, TopicPartition("in", partition, offset))

    def pause(self, partition: int) -> None:
        self.client.pause([TopicPartition("in", partition)])

    def resume(self, partition: int) -> None:
        self.client.resume([TopicPartition("in", partition)])

    def group_metadata(self) -> object:
        return self.client.consumer_group_metadata()

    def close(self) -> None:
        call(self.client.close)
