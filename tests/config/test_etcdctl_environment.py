"""The ETCDCTL_* variables have the same meaning as in etcdctl."""

import pytest

from etcdtui.config.etcdctl_environment import EtcdctlEnvironment, etcdctl_environment, go_duration
from etcdtui.errors import UsageError


def test_unset_variables_give_etcdctl_defaults() -> None:
    assert etcdctl_environment({"HOME": "/", "ETCDCTL_USER": "", "ETCDCTL_KEY": ""}) == EtcdctlEnvironment()


def test_endpoint_without_a_host_means_this_machine() -> None:
    endpoints = etcdctl_environment({"ETCDCTL_ENDPOINTS": ":2379,https://:2380"}).endpoints
    assert endpoints == ("127.0.0.1:2379", "https://127.0.0.1:2380")


def test_every_variable_is_read() -> None:
    read = etcdctl_environment(
        {
            "ETCDCTL_ENDPOINTS": "a:1, https://b:2,",
            "ETCDCTL_CACERT": "ca.pem",
            "ETCDCTL_CERT": "cert.pem",
            "ETCDCTL_KEY": "key.pem",
            "ETCDCTL_USER": "root",
            "ETCDCTL_PASSWORD": "s3cret",
            "ETCDCTL_INSECURE_SKIP_TLS_VERIFY": "false",
            "ETCDCTL_INSECURE_TRANSPORT": "F",
            "ETCDCTL_DIAL_TIMEOUT": "1m30s",
            "ETCDCTL_COMMAND_TIMEOUT": "500ms",
        }
    )
    assert read == EtcdctlEnvironment(
        ("a:1", "https://b:2"), "ca.pem", "cert.pem", "key.pem", "root", "s3cret", False, 90.0, 0.5
    )
    assert "s3cret" not in repr(read)


@pytest.mark.parametrize(
    ("user", "password", "found"),
    [
        ("root:pw", "", ("root", "pw")),
        ("root:p:w", "", ("root", "p:w")),
        ("root:", "", ("root", "")),
        # If a separate password is given, the whole user string is the name.
        ("ro:ot", "pw", ("ro:ot", "pw")),
        ("", "pw", ("", None)),
        ("root", "", ("root", None)),
    ],
)
def test_user_and_password(user: str, password: str, found: tuple[str, str | None]) -> None:
    read = etcdctl_environment({"ETCDCTL_USER": user, "ETCDCTL_PASSWORD": password})
    assert (read.user, read.password) == found
    assert "pw" not in repr(read)


@pytest.mark.parametrize(
    ("variable", "value", "words"),
    [
        ("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "yes", "neither true nor false"),
        ("ETCDCTL_INSECURE_TRANSPORT", "no", "neither true nor false"),
        ("ETCDCTL_DIAL_TIMEOUT", "5", "is not a duration"),
        ("ETCDCTL_DIAL_TIMEOUT", "-5s", "is not a duration"),
        ("ETCDCTL_COMMAND_TIMEOUT", "soon", "is not a duration"),
        ("ETCDCTL_COMMAND_TIMEOUT", "0s", "must be greater than zero"),
        ("ETCDCTL_ENDPOINTS", "etcd-a", "expected host:port"),
        ("ETCDCTL_ENDPOINTS", '"a:2379,b:2379"', "remove the quotes"),
    ],
)
def test_bad_values_name_the_variable(variable: str, value: str, words: str) -> None:
    with pytest.raises(UsageError, match=rf"^{variable}.*{words}"):
        etcdctl_environment({variable: value})


@pytest.mark.parametrize(
    ("text", "seconds"),
    [
        ("5s", 5.0),
        ("1h2m3.5s", 3723.5),
        ("100ms", 0.1),
        ("2µs", 2e-6),
        ("1.5h", 5400.0),
        ("+.5s", 0.5),
        ("0", 0),
    ],
)
def test_go_durations(text: str, seconds: float) -> None:
    assert go_duration(text) == pytest.approx(seconds)
