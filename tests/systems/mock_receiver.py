"""A webhook receiver that records Alertmanager's notifications for export_scenario.py."""

import json
import threading
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

BODY_BYTES_MAX = 1 << 20


@dataclass(frozen=True)
class Notification:
    alert: str
    status: str
    receiver: str


def start_receiver(address: str, port: int) -> list[Notification]:
    """Listens until the program ends. Returns the list to which it appends. Alerts must be grouped by name."""
    received: list[Notification] = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(min(int(self.headers["Content-Length"]), BODY_BYTES_MAX)))
            received.append(Notification(body["commonLabels"]["alertname"], body["status"], body["receiver"]))
            self.send_response_only(200)
            self.end_headers()

    threading.Thread(target=ThreadingHTTPServer((address, port), Handler).serve_forever, daemon=True).start()
    return received
