"""The secrets in a command are left out or masked, and the rest stays exact."""

import shlex

import pytest

from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.secret_values import is_credential, masked_line, public_command

PLAIN = ("/bin/etcd", "--name", "n1", "--initial-cluster-token=prod", "--auth-token=jwt,priv-key=/k", "--new")
PLAIN_ENV = {"ETCD_DATA_DIR": "/a b", "GOGC": "90", "HTTP_PROXY": "http://proxy:3128", "ETCD_EMPTY": ""}


def test_ordinary_command_is_whole():
    assert public_command(PLAIN, PLAIN_ENV) == (PLAIN, PLAIN_ENV, ())
    variables = [f"{name}={value}" for name, value in PLAIN_ENV.items()]
    assert masked_line(PLAIN, PLAIN_ENV) == shlex.join([*variables, *PLAIN])

    wrapped = ("nice", "-n", "5", *PLAIN)
    assert public_command(wrapped, {}).argv == wrapped


@pytest.mark.parametrize(
    "words",
    [
        ["--discovery-password=s3cret"],
        ["-discovery-password", "a s3cret"],
        ["--discovery-password", "-s3cret"],
        ["--discovery", "https://discovery.etcd.io/s3cret"],
        ["--discovery-proxy=http://me:s3cret@proxy"],
        ["--unknown=s3cret"],
    ],
)
def test_secret_flag(words):
    argv = [PLAIN[0], *words, *PLAIN[1:]]
    command = public_command(argv, {})
    assert command.argv == PLAIN and len(command.left_out) == 1
    assert "s3cret" not in repr((command, masked_line(argv, {}), parse_flags(argv).keys()))


@pytest.mark.parametrize("name", ["ETCD_S3_SK", "ETCD_DISCOVERY_PROXY", "GOPROXY", "https_proxy"])
def test_secret_variable(name):
    value = "https://me:s3cret@proxy"
    assert public_command(PLAIN, {**PLAIN_ENV, name: value}) == (PLAIN, PLAIN_ENV, (name,))
    assert "s3cret" not in masked_line(PLAIN, {name: value})
    assert "s3cret" not in masked_line(["env", f"{name}={value}", *PLAIN], {})
    assert "s3cret" not in masked_line(["sh", "-c", f"{name}={value} exec /bin/etcd --name=n1"], {})


def test_unknown_name_alone_is_no_credential():
    assert is_credential("discovery-token", "x") and is_credential("discovery", "https://etcd.io/x")
    assert not is_credential("nmae", "n1") and not is_credential("initial-cluster-token", "x")
