"""Stands in for the identity and permissions services: every token belongs to kim, who may do everything."""
import json
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

PERMISSIONS = {f"{thing}:{verb}": {"users/kim": [{"id": "1"}]}
               for thing in ("datasets", "dataset-editions-versions") for verb in ("create", "read", "update")}


class Identity(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = json.dumps(PERMISSIONS if "bundle" in self.path else {"identifier": "kim", "status": "OK"}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("", 8082), Identity).serve_forever()
