"""The redactor hides secrets, and keeps the text that a diagnosis needs."""

import json

import pytest

from etcdtui.etcd.log_groups import group_warnings
from etcdtui.etcd.starts import read_starts
from etcdtui.model.redaction import (
    is_harmless,
    may_be_secret,
    public_value,
    without_secrets,
    without_variables,
)
from etcdtui.model.settings.setting import Setting, describe
from etcdtui.model.settings.values import TYPES

VALUES = ("s3cret", 'x"s3cret', "a b s3cret", "x\\s3cret", "a'b\",s3cret}", "***s3cret")


def zap(message, **fields):
    fields = {name.replace("_", "-"): value for name, value in fields.items()}
    line = {"level": "warn", "ts": "2026-01-01T12:00:00Z", "msg": message, **fields}
    return json.dumps(line, separators=(",", ":"))


@pytest.mark.parametrize("name", ["ETCD_ROOT_PASSWORD", "ETCD_BACKUP_PASSPHRASE", "ETCD_S3_SK"])
def test_value_of_an_unknown_variable_is_hidden_in_every_log_format(name):
    message = "unrecognized environment variable"
    for value in VALUES:
        setting = f"{name}={value}"
        lines = (
            zap(message, environment_variable=setting),
            zap("recognized and used environment variable", variable_name=name, variable_value=value),
            f"2026-01-01 12:00:00.000000 W | pkg/flags: {message} {setting}",
            f"2026-01-01T12:00:00Z\twarn\t{message}\t{json.dumps({'environment-variable': setting})}",
        )
        for line in lines:
            assert name in without_secrets(line)
            assert "s3cret" not in without_secrets(line) + repr(group_warnings([line]))


@pytest.mark.parametrize(
    "fields",
    [
        {"args": ["etcd", "--discovery-password", 'a "s3cret']},
        {"args": ["etcd", '--discovery-password=a "s3cret']},
        {"request": 'name:"root" password:"a s3cret"'},
        {"error": "login with token=s3cret"},
        {"error": "bad password: s3cret"},
        {"error": "no password:"},
        {"body": '{"password":"s3cret"}'},
    ],
)
def test_json_stays_valid(fields):
    line = without_secrets(zap("failed", **fields, last="kept"))
    assert "s3cret" not in line
    assert json.loads(line)["last"] == "kept"


@pytest.mark.parametrize(
    "text",
    [
        "AWS_SECRET_ACCESS_KEY=s3cret backup",
        "BACKUP_PASSPHRASE='a s3cret' backup",
        'ETCD_ROOT_PASSWORD=x"s3cret',
        "install --auth-token=s3cret",
        "- --discovery-password\n- s3cret",
        "proxy http://user:a/b@s3cret@proxy:3128",
        "https://s3cret@git.example/repo",
        "etcd --discovery https://discovery.etcd.io/s3cret",
        '{"discovery-url":"https://discovery.etcd.io/s3cret"}',
    ],
)
def test_secret_in_other_text_is_hidden(text):
    hidden = without_secrets(text)
    assert "s3cret" not in hidden
    assert without_secrets(hidden) == hidden


@pytest.mark.parametrize(
    "text",
    [
        zap("recognized and used environment variable", variable_name="ETCD_DATA_DIR", variable_value="/d"),
        "recognized and used environment variable ETCD_KEY_FILE=/etc/etcd/key.pem",
        "etcd --initial-cluster-token=prod --auth-token=jwt,priv-key=/k --metrics basic --name n1",
        "ETCD_VER=v3.6.1 ./install --password-file=/etc/password https://example.com:8443/etcd@3.6",
        'secret "tls" not found',
        "open /run/token: permission denied",
        "invalid user ID or password (InvalidArgument)",
        "docker://etcd:v3.6@sha256:0a1b",
        "(environment-variable=ETCD_ROOT_PASSWORD=***)",
    ],
)
def test_harmless_text_is_kept(text):
    assert without_secrets(text) == text


@pytest.mark.parametrize(
    "word", ["ETCD_SK=s3cret", "'ETCD_SK=a s3cret'", '"ETCD_SK=a s3cret"', 'ETCD_SK="a s3cret"']
)
def test_unknown_variable_is_hidden_in_a_command(word):
    hidden = without_variables(f"{word} ETCD_NAME=n1 etcd")
    assert "s3cret" not in hidden and hidden.endswith(" ETCD_NAME=n1 etcd")


def test_only_known_settings_show_their_value():
    assert [name for name in TYPES if not is_harmless(name)] == []
    assert public_value("discovery-proxy", "http://u:s3cret@proxy") == "http://***@proxy"
    assert describe(Setting("s3-sk", "s3cret", "env")) == "s3-sk=*** (env)"

    (start,) = read_starts([zap("Running: ", args=["etcd", "--s3-sk=s3cret", "--name=n1"])])
    assert start.given == {"s3-sk": "***", "name": "n1"}


@pytest.mark.parametrize(
    ("name", "value", "is_hidden"),
    [
        ("ETCDCTL_USER", "root:x", True),
        ("DBPASS", "x", True),
        ("SIGNING_KEY", "x", True),
        ("ETCD_AUTH_TOKEN", "x", True),
        ("--backup-passphrase", "x", True),
        ("--agent-token", "profile", True),
        ("--kubelet-arg", "joinKey=x", True),
        ("--datastore-endpoint", "postgres://k3s:a/b@db", True),
        ("BACKUP_FLAGS", "--password x", True),
        ("--token-file", "/t", False),
        ("--node-name", "keystone", False),
        ("ETCD_CLIENT_CERT_AUTH", "true", False),
        ("ETCD_AUTH_TOKEN", "simple", False),
        ("TZ", "UTC", False),
    ],
)
def test_printed_commands_leave_out_only_credentials(name, value, is_hidden):
    assert may_be_secret(name, value) is is_hidden
