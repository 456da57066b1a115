"""Credits each payment to an account. Usage: wallet.py naive|idempotent"""
import json
import sys
import time

import pymysql
from confluent_kafka import Consumer

IDEMPOTENT = {"naive": False, "idempotent": True}[sys.argv[1]]


def credit(payment: dict[str, int]) -> None:
    with pymysql.connect(host="localhost", user="app", password="example-password", database="bank",
                         read_timeout=5) as database:
        cursor = database.cursor()
        is_new = cursor.execute("INSERT IGNORE INTO payments VALUES (%(id)s, %(account)s, %(amount)s)", payment)
        if IDEMPOTENT and not is_new:  # without this check, a redelivered payment is credited again
            return
        cursor.execute("UPDATE accounts SET balance = balance + %(amount)s WHERE id = %(account)s", payment)
        database.commit()
    print("credited payment", payment["id"])


consumer = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "wallet", "auto.offset.reset": "earliest",
                     "enable.auto.commit": False, "session.timeout.ms": 6000, "heartbeat.interval.ms": 2000})
consumer.subscribe(["payments"])
while True:
    message = consumer.poll(1.0)
    if message is None or message.error():
        continue
    while True:
        try:
            credit(json.loads(message.value()))
            break
        except pymysql.OperationalError as error:
            print("retrying:", error)
            time.sleep(1)
    consumer.commit(message)
