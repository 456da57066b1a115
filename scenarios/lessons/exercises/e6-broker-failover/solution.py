"""Accepts orders over HTTP, and publishes each to the topic `orders`."""
from http.server import BaseHTTPRequestHandler, HTTPServer

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": "localhost:9092", "acks": "all", "delivery.timeout.ms": 20000})


def publish(order: bytes) -> bool:
    """Whether Kafka has acknowledged the order."""
    results = []
    producer.produce("orders", order, on_delivery=lambda error, _: results.append(error))
    producer.flush()
    return results[0] is None


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(201 if publish(order) else 503)
        self.send_header("Content-Length", "0")
        self.end_headers()


HTTPServer(("", 8080), Orders).serve_forever()
