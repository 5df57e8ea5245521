"""Tests parsing endpoints in the forms that users write them."""

import pytest

from etcdtui.errors import UsageError
from etcdtui.etcd.access import ClientTls, Credentials, Login
from etcdtui.providers.endpoints import normalize, target


@pytest.mark.parametrize(
    ("written", "tls", "full", "address"),
    [
        ("a:2379", False, "http://a:2379", "a:2379"),
        ("a:2379", True, "https://a:2379", "a:2379"),
        (" HTTP://Host-1:2379/ ", True, "http://Host-1:2379", "Host-1:2379"),
        ("https://10.0.0.1:2379", False, "https://10.0.0.1:2379", "10.0.0.1:2379"),
        ("[::1]:2379", False, "http://[::1]:2379", "[::1]:2379"),
        ("https://[fe80::1]:2379", False, "https://[fe80::1]:2379", "[fe80::1]:2379"),
        ("unix:///run/etcd.sock", False, "unix:///run/etcd.sock", "unix:/run/etcd.sock"),
        ("unix:/run/etcd.sock", False, "unix:///run/etcd.sock", "unix:/run/etcd.sock"),
        ("unixs:///run/etcd.sock", False, "unixs:///run/etcd.sock", "unix:/run/etcd.sock"),
    ],
)
def test_valid_endpoints_are_normalized(written: str, tls: bool, full: str, address: str) -> None:
    assert normalize(written, tls=tls) == full
    made = target(written, ClientTls(server_name="x") if tls else None, Login(Credentials("u", "p")))
    assert (made.url, made.address) == (full, address)
    # TLS is used only if the scheme requires it, and then with the given settings.
    assert (made.tls is not None) == full.startswith(("https", "unixs"))
    assert made.tls is None or not tls or made.tls.server_name == "x"
    assert made.login is not None and made.login.credentials == Credentials("u", "p")


@pytest.mark.parametrize(
    ("written", "words"),
    [
        ("", "host is missing"),
        ("host", "the port is missing"),
        ("host:0", "the port is missing"),
        ("host:99999", "ort"),
        ("host:http", "ort"),
        ("::1:2379", "ort"),
        ("[::1", "endpoint"),
        (":2379", "the host is missing"),
        ("ftp://host:21", "unknown scheme 'ftp'"),
        ("http://host:2379/v3", "nothing may follow the port"),
        ("http://host:2379?x=1", "nothing may follow the port"),
        ("a b:2379", "invalid host name"),
        ("unix://", "the path of the socket is missing"),
        ("\x1b[31m:2379", "endpoint"),
        ("a\x1b:2379", "invalid host name"),
    ],
)
def test_invalid_endpoints_get_a_clear_error(written: str, words: str) -> None:
    with pytest.raises(UsageError, match=words) as caught:
        normalize(written)
    assert "\x1b" not in str(caught.value)
    assert caught.value.hint


def test_password_in_an_endpoint_is_not_shown_in_the_error() -> None:
    with pytest.raises(UsageError) as caught:
        normalize("https://root:s3cret@host:2379")
    assert "s3cret" not in str(caught.value)
    assert "host:2379" in str(caught.value)
