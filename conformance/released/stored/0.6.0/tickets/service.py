"""Sells tickets over HTTP, as long as the concert has seats."""
import json
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

DATABASE = "host=localhost dbname=shop user=app password=example-password"
SCHEMA = """
CREATE TABLE IF NOT EXISTS concerts (id INT PRIMARY KEY, seats INT NOT NULL);
CREATE TABLE IF NOT EXISTS tickets (id SERIAL PRIMARY KEY, concert INT NOT NULL, buyer BIGINT NOT NULL);
INSERT INTO concerts VALUES (1, 1000) ON CONFLICT DO NOTHING;
"""


def sell(concert: int, buyer: int) -> bool:
    with closing(psycopg2.connect(DATABASE)) as database:
        cursor = database.cursor()
        cursor.execute("SELECT seats FROM concerts WHERE id = %s", (concert,))
        [(seats,)] = cursor.fetchall()
        if seats < 1:
            return False
        cursor.execute("UPDATE concerts SET seats = %s WHERE id = %s", (seats - 1, concert))
        cursor.execute("INSERT INTO tickets (concert, buyer) VALUES (%s, %s)", (concert, buyer))
        database.commit()
    return True


class Tickets(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        ticket = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            self.send_response(201 if sell(ticket["concert"], ticket["buyer"]) else 409)
        except psycopg2.Error as error:
            print("sale failed:", error)
            self.send_response(503)
        self.send_header("Content-Length", "0")
        self.end_headers()


def main() -> None:
    with closing(psycopg2.connect(DATABASE)) as database:
        database.cursor().execute(SCHEMA)
        database.commit()
    ThreadingHTTPServer(("", 8080), Tickets).serve_forever()


main()
