"""See docs/property-tests.md."""
import json

import psycopg2
from confluent_kafka import Consumer
from logquake.stateful import PlatformMachine

import logquake


@logquake.handler
def billing(platform: logquake.Addresses) -> None:
    database = psycopg2.connect(platform.database_url)
    consumer = Consumer({"bootstrap.servers": platform.bootstrap_servers, "group.id": "billing",
                         "enable.auto.commit": False, "auto.offset.reset": "earliest", "session.timeout.ms": 10000})
    consumer.subscribe(["payments"])
    while True:
        if (record := consumer.poll()) is None or record.error():
            continue
        with database, database.cursor() as sql:
            sql.execute("insert into seen values (%(id)s) on conflict do nothing", json.loads(record.value()))
            if sql.rowcount:
                sql.execute("insert into ledger(id) values (%(id)s)", json.loads(record.value()))
        consumer.commit(record, asynchronous=False)


class Billing(PlatformMachine):
    scenario, handlers = "billing.toml", (billing,)


TestBilling = Billing.TestCase
