"""A handler with the mistake that $BUG names. test_handlers.py and benchmarks/handlers run this file."""
import faulthandler
import json
import os
import socket

import psycopg2
from confluent_kafka import Consumer, Producer
from hypothesis import settings
from logquake.stateful import PlatformMachine

import logquake

BUG = os.environ["BUG"]


def records_of(platform):
    consumer = Consumer({"bootstrap.servers": platform.bootstrap_servers, "group.id": "billing",
                         "enable.auto.commit": False, "auto.offset.reset": "earliest", "session.timeout.ms": 10000})
    consumer.subscribe(["payments"])
    while True:
        if (record := consumer.poll()) is not None and not record.error():
            yield consumer, record


@logquake.handler(env={"BUG": BUG})
def billing(platform):
    database = psycopg2.connect(platform.database_url)
    for consumer, record in records_of(platform):
        payment = json.loads(record.value())
        print("billing", payment["id"])
        if BUG == "commit-first":
            consumer.commit(record, asynchronous=False)
        with database, database.cursor() as sql:
            sql.execute("insert into seen values (%(id)s) on conflict do nothing", payment)
            is_new = sql.rowcount or BUG == "no-deduplication"
            if BUG == "own-transaction":
                database.commit()
            if is_new:
                sql.execute("insert into ledger(id) values (%(id)s)", payment)
        if BUG != "commit-first":
            consumer.commit(record, asynchronous=False)


@logquake.handler(env={"BUG": BUG})
def receipts(platform):
    servers = {"bootstrap.servers": platform.bootstrap_servers}
    producer = Producer(servers | {"transactional.id": socket.gethostname(), "transaction.timeout.ms": 10000})
    producer.init_transactions(30)
    sender = Producer(servers | {"enable.idempotence": True}) if BUG == "plain-send" else producer
    for consumer, record in records_of(platform):
        # librdkafka 2.17 can hang in send_offsets_to_transaction after all brokers have restarted, despite its timeout.
        faulthandler.dump_traceback_later(60, exit=True)
        producer.begin_transaction()
        sender.produce("receipts", record.value())
        assert sender.flush(30) == 0
        producer.send_offsets_to_transaction(consumer.position(consumer.assignment()), consumer.consumer_group_metadata(), 30)
        producer.commit_transaction(30)
        faulthandler.cancel_dump_traceback_later()


class Mistake(PlatformMachine):
    scenario, handlers = ("receipts.toml", (receipts,)) if BUG.endswith("-send") else ("billing.toml", (billing,))

    def __init__(self):
        super().__init__()
        if os.environ.get("SHRINK") == "no":
            self.run.save = lambda path, **_: logquake.SteppedRun.save(self.run, path)


TestMistake = Mistake.TestCase
TestMistake.settings = settings(max_examples=int(os.environ.get("CASES", "100")), database=None)
