"""The logins, proxies and error texts of an HTTP request."""

import threading
from base64 import b64encode
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from etcdtui.providers.http_client import send
from tests.support.etcd import free_ports
from tests.support.timeouts import scaled_timeout


class Echo(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(302 if self.path == "/moved" else 200)
        self.send_header("Location", "/")
        self.end_headers()
        self.wfile.write(f"{self.path} {self.headers['Authorization']}".encode())

    def log_message(self, *_: object) -> None: ...


@pytest.fixture
def address(monkeypatch):
    for name in ("http_proxy", "HTTP_PROXY", "no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)
    with HTTPServer(("127.0.0.1", 0), Echo) as server:
        thread = threading.Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        yield f"127.0.0.1:{server.server_port}"
        server.shutdown()
        thread.join()


def get(url, max_bytes=100):
    return send(url, timeout=scaled_timeout(10), max_bytes=max_bytes)


@pytest.mark.parametrize(("typed", "sent"), [("ops:p%2F€", "ops:p/€"), ("token", "token:")])
def test_login_comes_from_the_url(address, typed, sent):
    assert get(f"http://{typed}@{address}/").body == b"/ Basic " + b64encode(sent.encode())


def test_netrc_is_not_read(address, tmp_path, monkeypatch):
    (tmp_path / "netrc").write_text("default login me password secret\n")
    monkeypatch.setenv("NETRC", str(tmp_path / "netrc"))
    assert get(f"http://{address}/").body == b"/ None"


def test_redirect_is_not_followed_and_the_body_is_limited(address):
    answer = get(f"http://{address}/moved", max_bytes=3)
    assert (answer.is_ok, answer.status, answer.body) == (False, 302, b"/mo")


def test_proxy_applies_unless_the_host_is_excepted(address, monkeypatch):
    monkeypatch.setenv("http_proxy", address)
    assert get(f"http://{address}/").body == f"http://{address}/ None".encode()
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    assert get(f"http://{address}/").body == b"/ None"


@pytest.mark.parametrize(
    ("start", "reason"),
    [
        ("http://me:secret@127.0.0.1:{port}", "Connection refused"),
        ("http://127.0.0.1:secret", "invalid URL"),
        ("ftp://127.0.0.1:{port}", "invalid URL"),
        ("127.0.0.1", "invalid URL"),
    ],
)
def test_error_does_not_show_the_url(address, start, reason):
    with pytest.raises((OSError, ValueError), match=reason) as raised:
        get(start.format(port=free_ports(1)[0]) + "/secret")
    assert "secret" not in str(raised.value)
