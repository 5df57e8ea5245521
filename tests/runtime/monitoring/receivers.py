"""Collects the alerts that were sent."""

import contextlib
import json
import sys
import threading
from base64 import b64encode
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from etcdtui.config.profiles import OnFinding

LOGIN = f"Basic {b64encode(b'ops:p/w@rd').decode()}"


def keeping(file: Path) -> OnFinding:
    """Return a command that appends each alert to a file."""
    program = "import sys, os; open(sys.argv[1], 'a').write(sys.stdin.read() + chr(10))"
    return OnFinding(command=(sys.executable, "-c", program, str(file)))


def told(file: Path) -> list[tuple[str, str]]:
    lines = file.read_text().splitlines() if file.exists() else []
    return [(alert["state"], alert["message"]) for alert in map(json.loads, lines)]


@contextlib.contextmanager
def webhook():
    """Yield a URL and the bodies that it accepts. It does not prove that a real chat shows them."""
    posted: list[dict[str, str]] = []

    class Hook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            if self.path.startswith("/moved"):
                self.send_response(302)
                self.send_header("Location", "/secret")
            elif self.path.startswith("/garbage"):
                self.wfile.write(b"not HTTP\r\n")
                return
            elif self.path.startswith("/login") and self.headers["Authorization"] != LOGIN:
                self.send_response(401)
            else:
                posted.append(json.loads(body))
                self.send_response(500 if len(posted) == 1 and "hook" in self.path else 200)
            self.end_headers()

        def log_message(self, *_: object) -> None: ...

    server = HTTPServer(("127.0.0.1", 0), Hook)
    thread = threading.Thread(target=server.serve_forever)
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.server_port}", posted
    finally:
        server.shutdown()
        thread.join()
        server.server_close()
