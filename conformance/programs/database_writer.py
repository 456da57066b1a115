"""Inserts rows, and then prints how many acknowledged ones are missing. Usage: database_writer.py ENGINE"""
import sys
import time
from typing import Any

import psycopg2
import pymysql  # type: ignore[import-untyped]


def connect() -> Any:
    login: dict[str, Any] = {"host": "localhost", "user": "app", "password": "example-password", "database": "shop"}
    if sys.argv[1] == "postgres":
        return psycopg2.connect(**login, connect_timeout=2, tcp_user_timeout=2000, keepalives_idle=1)
    return pymysql.connect(**login, connect_timeout=2, read_timeout=2)


acknowledged = set()
database = None
for number in range(80):
    try:
        database = database or connect()
        database.cursor().execute("INSERT INTO t VALUES (%s, 0)", [number])
        database.commit()
        acknowledged.add(number)
        time.sleep(0.05)
    except (psycopg2.Error, pymysql.Error):
        database = None
        time.sleep(1)
cursor = connect().cursor()
cursor.execute("SELECT id FROM t")
print("missing:", len(acknowledged - {row[0] for row in cursor.fetchall()}))
