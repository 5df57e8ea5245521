"""An in-memory stand-in for S3. It does not prove signatures, or that a real server answers like this.

It lets a test inject the answers that differ between servers: no permission to delete, 501, 503, redirects.
It listens on loopback only.
"""

import re
import threading
from collections.abc import Callable
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import NamedTuple
from urllib.parse import parse_qsl, unquote
from xml.sax.saxutils import escape

from tests.support.object_storage import NOWHERE, SECRET

Answer = tuple[int, bytes]


class Request(NamedTuple):
    method: str
    key: str
    query: dict[str, str]
    headers: Message
    body: bytes

    @property
    def deletes(self) -> bool:
        return "delete" in self.query or (self.method == "DELETE" and "uploadId" not in self.query)


def error(status: int, code: str, message: str = "") -> Answer:
    return status, f"<Error><Code>{code}</Code><Message>{message}</Message></Error>".encode()


class FakeS3:
    """One bucket, which answers to any name.

    Attributes:
        fault: sees every request first; returns an answer, or None for the normal one.
        environ: the variables that a client needs.
    """

    def __init__(self) -> None:
        self.objects: dict[str, bytes] = {}
        self.requests: list[Request] = []
        self.fault: Callable[[Request], Answer | None] = lambda _request: None
        self._parts: dict[str, dict[int, bytes]] = {}
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), _handler(self))
        self.url = f"http://127.0.0.1:{self._server.server_port}"
        keys = {"AWS_ACCESS_KEY_ID": "tester", "AWS_SECRET_ACCESS_KEY": SECRET}
        self.environ = {**NOWHERE, **keys, "AWS_ENDPOINT_URL": self.url}
        threading.Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()

    def close(self) -> None:
        self._server.shutdown()
        self._server.server_close()

    def answer(self, request: Request) -> Answer:
        self.requests.append(request)
        if (answer := self.fault(request)) is not None:
            return answer
        if request.deletes:
            keys = re.findall(r"<Key>(.*?)</Key>", request.body.decode()) or [request.key]
            for key in keys:
                self.objects.pop(key, None)
            deleted = "".join(f"<Deleted><Key>{key}</Key></Deleted>" for key in keys)
            return 200, f"<DeleteResult>{deleted}</DeleteResult>".encode()
        if "uploads" in request.query or "uploadId" in request.query:
            return self._multipart(request)
        if request.method == "PUT":
            if request.headers["If-None-Match"] and request.key in self.objects:
                return error(412, "PreconditionFailed")
            self.objects[request.key] = request.body
            return 200, b""
        if not request.key:
            return self._list(request.query)
        return (200, self.objects[request.key]) if request.key in self.objects else error(404, "NoSuchKey")

    def _multipart(self, request: Request) -> Answer:
        if "uploads" in request.query:
            self._parts[request.key] = {}
            return 200, b"<Result><UploadId>1</UploadId></Result>"
        if request.method == "PUT":
            self._parts[request.key][int(request.query["partNumber"])] = request.body
            return 200, b""
        parts = self._parts.pop(request.key)
        if request.method == "POST":
            self.objects[request.key] = b"".join(parts[number] for number in sorted(parts))
        return 200, b"<Result><ETag>1</ETag></Result>"

    def _list(self, query: dict[str, str]) -> Answer:
        prefix, objects, folders = query.get("prefix", ""), [], set()
        for key, data in sorted(self.objects.items()):
            if not key.startswith(prefix) or key <= query.get("start-after", ""):
                continue
            name, slash, _ = key.removeprefix(prefix).partition("/")
            if slash and "delimiter" in query:
                folders.add(f"<CommonPrefixes><Prefix>{escape(prefix + name)}/</Prefix></CommonPrefixes>")
            else:
                facts = f"<Size>{len(data)}</Size><LastModified>2026-01-01T00:00:00Z</LastModified>"
                objects.append(f"<Contents><Key>{escape(key)}</Key>{facts}</Contents>")
        return 200, f"<ListBucketResult>{''.join(objects)}{''.join(folders)}</ListBucketResult>".encode()


def _handler(server: FakeS3) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def serve(self) -> None:
            path, _, query = self.path.partition("?")
            body = self.rfile.read(int(self.headers["Content-Length"] or 0))
            key, fields = unquote(path[1:].partition("/")[2]), dict(parse_qsl(query, keep_blank_values=True))
            status, data = server.answer(Request(self.command, key, fields, self.headers, body))
            headers = {"ETag": "1", "Last-Modified": "Thu, 01 Jan 2026 00:00:00 GMT", "Connection": "close"}
            if status == 200 and (span := re.fullmatch(r"bytes=(\d+)-(\d+)", self.headers["Range"] or "")):
                first, last = int(span[1]), min(int(span[2]), len(data) - 1)
                headers["Content-Range"] = f"bytes {first}-{last}/{len(data)}"
                status, data = (206, data[first : last + 1]) if first <= last else error(416, "InvalidRange")
            self.send_response(status)
            for name, value in {**headers, "Content-Length": str(len(data))}.items():
                self.send_header(name, value)
            self.end_headers()
            if self.command != "HEAD":
                self.wfile.write(data)

        do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = serve

        def log_message(self, *_: object) -> None: ...

    return Handler
