"""Takes payments over HTTP, and stores each in the table `payments`."""
import json
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

DATABASE = "host=localhost dbname=shop user=app password=example-password"
SCHEMA = """
CREATE TABLE IF NOT EXISTS payments (id SERIAL PRIMARY KEY, order_id BIGINT NOT NULL, amount INT NOT NULL);
"""


def pay(key: str, order_id: int, amount: int) -> None:
    with closing(psycopg2.connect(DATABASE)) as database:
        cursor = database.cursor()
        cursor.execute("INSERT INTO payments (order_id, amount) VALUES (%s, %s)", (order_id, amount))
        database.commit()


class Payments(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        payment = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            pay(self.headers["Idempotency-Key"], payment["order"], payment["amount"])
            self.send_response(201)
        except psycopg2.Error as error:
            print("payment failed:", error)
            self.send_response(503)
        self.send_header("Content-Length", "0")
        self.end_headers()


def main() -> None:
    with closing(psycopg2.connect(DATABASE)) as database:
        database.cursor().execute(SCHEMA)
        database.commit()
    ThreadingHTTPServer(("", 8080), Payments).serve_forever()


main()
