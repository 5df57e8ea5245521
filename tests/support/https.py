"""A small HTTPS server on loopback."""

import contextlib
import ssl
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from tests.support.etcd import TlsFiles


@contextlib.contextmanager
def serving(handler: type[BaseHTTPRequestHandler], pki: TlsFiles) -> Iterator[str]:
    """Serve HTTPS with the PKI's server certificate, without client authentication, and yield the URL."""
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(pki.server_cert, pki.server_key)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
        try:
            yield f"https://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
