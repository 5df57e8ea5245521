"""The rules for admitting an API server. The kubeadm lab checks them against a real one."""

from dataclasses import replace

import pytest

from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from etcdtui.model.state.client_access import ApiClient, auth_obstacle, limit_obstacles, obstacles

CLIENT = ApiClient("n1", ("https://127.0.0.1:2379",), "api", (), (1, 34), b"pem")
OLD, UNKNOWN = replace(CLIENT, version=(1, 27)), ApiClient()
RSA_ONLY = "cipher-suites=TLS_RSA_WITH_AES_128_GCM_SHA256"


def settings(text):
    pairs = (word.split("=") for word in f"client-cert-auth=true {text}".split())
    return MemberSettings({name: Setting(name, value, "flag") for name, value in pairs})


@pytest.mark.parametrize(
    ("client", "text", "expected"),
    [
        (CLIENT, "listen-client-urls=https://0.0.0.0:2379", []),
        (CLIENT, "listen-client-urls=https://10.0.0.1:2379,https://localhost:2379", []),
        (CLIENT, "listen-client-urls=https://10.0.0.1:2379", [(["listen-client-urls"], True)]),
        (CLIENT, "listen-client-urls=https://127.0.0.1:2479", [(["listen-client-urls"], True)]),
        (CLIENT, "client-cert-allowed-cn=other,api", []),
        (CLIENT, "client-cert-allowed-hostname=api", [(["client-cert-allowed-hostname"], True)]),
        (replace(CLIENT, user="", certificate=b""), "", [([], True)]),
        (CLIENT, "tls-min-version=TLS1.3", []),
        (OLD, "tls-min-version=TLS1.3", [(["tls-min-version"], True)]),
        (UNKNOWN, "tls-min-version=TLS1.3", [(["tls-min-version"], False)]),
        (replace(OLD, endpoints=("http://127.0.0.1:2379",)), "tls-min-version=TLS1.3", []),
        (CLIENT, RSA_ONLY, []),
        (CLIENT, f"{RSA_ONLY} tls-max-version=TLS1.2", [(["cipher-suites"], True)]),
        (OLD, f"{RSA_ONLY},TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", []),
    ],
)
def test_settings_that_reject_a_client_come_with_their_repair(client, text, expected):
    assert [(list(own.changes), own.is_certain) for own in obstacles(client, settings(text))] == expected


@pytest.mark.parametrize(
    ("name", "harmless", "harmful"),
    [
        ("max-request-bytes", "1572864", "1048576"),
        ("max-concurrent-streams", "100", "1"),
        ("grpc-keepalive-min-time", "30s", "1m"),
    ],
)
def test_limits(name, harmless, harmful):
    assert [len(list(limit_obstacles({name: value}))) for value in (None, harmless, harmful)] == [0, 0, 1]


@pytest.mark.parametrize(
    ("client", "text", "users", "is_certain"),
    [
        (CLIENT, "", {"api": ["root"]}, None),
        (CLIENT, "client-cert-auth=false", {"api": ["root"]}, True),
        (CLIENT, "", {"other": ["root"]}, True),
        (CLIENT, "", {"api": []}, True),
        (CLIENT, "", {"api": ["kubernetes"]}, False),
        (UNKNOWN, "", {"root": ["root"]}, True),
        (UNKNOWN, "", {"api": ["root"]}, False),
    ],
)
def test_authentication_admits_only_a_certificate_whose_user_has_a_role(client, text, users, is_certain):
    obstacle = auth_obstacle(client, settings(text), users)
    assert (obstacle and obstacle.is_certain) == is_certain
