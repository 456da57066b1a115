"""Accepts orders over HTTP, and publishes each to the topic `orders`."""
import json
from http.server import BaseHTTPRequestHandler, HTTPServer

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": "localhost:9092", "acks": "all", "delivery.timeout.ms": 5000})


def place(order_id: int, item: str) -> int:
    """Returns the HTTP status."""
    event = json.dumps({"id": order_id, "item": item})
    results = []
    producer.produce("orders", key=str(order_id), value=event, on_delivery=lambda error, _: results.append(error))
    producer.flush()
    return 201 if results[0] is None else 503


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(place(order["id"], order["item"]))
        self.send_header("Content-Length", "0")
        self.end_headers()


HTTPServer(("", 8080), Orders).serve_forever()
