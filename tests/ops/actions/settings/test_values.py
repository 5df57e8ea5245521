"""Tests the validation of settings, and the edits of StatefulSets and profiles."""

import json
import subprocess

import pytest
import yaml

from etcdtui.config.writer import with_bootstrap_values
from etcdtui.errors import UsageError
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.values import TYPES, change_problems, check_name, file_values, parse_value
from etcdtui.providers.kube.statefulset.settings.reconfigure import _change
from etcdtui.providers.ssh.host.settings.file_edits import changed_manifest
from tests.support.tools import etcd, release

SAMPLES = {
    "size": "1MiB", "milliseconds": "500", "number": "5", "duration": "1m", "boolean": "true",
    "cors": "*", "list": "stderr", "text": "1",
    "feature-gates": "SetMemberLocalAddr=false", "auth-token": "simple",
    "listen-metrics-urls": "http://127.0.0.1:1", "cipher-suites": "TLS_RSA_WITH_AES_128_GCM_SHA256",
}  # fmt: skip


@pytest.mark.parametrize(
    ("name", "text", "value"),
    [
        ("quota-backend-bytes", "8GiB", "8589934592"),
        ("quota-backend-bytes", "1.5GB", "1500000000"),
        ("quota-backend-bytes", "8Gi", "8589934592"),
        ("snapshot-count", "0100", "100"),
        ("election-timeout", "2.5s", "2500"),
        ("pre-vote", "True", "true"),
        *(("quota-backend-bytes", text, None) for text in ("-1", "1.5", "lots", "99999999999TiB", "\u0668")),
        *(("auto-compaction-retention", text, None) for text in ("1d", "h", "-1h")),
        *(("cors", text, None) for text in ("$(id)", "a'b", "%h", "a\nb")),
        ("log-level", "verbose", None),
        ("grpc-keepalive-timeout", "20", None),
    ],
)
def test_value_is_converted_or_refused(name, text, value):
    if value is None:
        with pytest.raises(UsageError, match=f"{name}: invalid value"):
            parse_value(name, text)
    else:
        assert parse_value(name, text) == value


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("quota-backend-byte", "did you mean quota-backend-bytes"),
        ("quota", "did you mean quota-backend-bytes"),
        ("data-dir", "where etcd finds its data"),
        ("force-new-cluster", "identity"),
        ("listen-peer-urls", "change-address"),
        ("peer-cert-file", "certs"),
    ],
)
def test_unknown_and_protected_names_are_refused(name, words):
    with pytest.raises(UsageError, match=words):
        check_name(name)


@pytest.mark.parametrize(
    ("flags", "changes", "words"),
    [
        ("", {"election-timeout": "400"}, "at least 5 heartbeat"),
        ("--heartbeat-interval=500 --election-timeout=5000", {"election-timeout": None}, "at least 5"),
        ("--auto-compaction-mode=revision", {"auto-compaction-retention": "1h"}, "never compacts"),
        ("", {"auto-compaction-retention": "1000"}, "means 1000 hours"),
        ("", {"auto-compaction-mode": "periodic"}, "no effect"),
        ("", {"compaction-batch-limit": "5"}, "use experimental-compaction-batch-limit"),
        ("", {"auto-compaction-retention": "1000", "auto-compaction-mode": "revision"}, ""),
    ],
)
def test_fatal_and_useless_combinations_are_reported(flags, changes, words):
    settings = resolve(of_argv(["etcd", *flags.split()], "unit"))
    problems = "; ".join(change_problems(settings, changes, (3, 5, 36)))
    assert words in problems and bool(problems) == bool(words)


@pytest.mark.parametrize("minor", ["3.4", "3.5", "3.6", "3.7"])
def test_etcd_parses_every_setting_that_is_accepted_for_its_version(minor, tmp_path):
    texts = {name: SAMPLES.get(name) or SAMPLES.get(kind, kind.split("|")[0]) for name, kind in TYPES.items()}
    values = {name: parse_value(name, text) for name, text in texts.items()}
    version = parse_version(release(minor))
    accepted = {
        name: value
        for name, value in values.items()
        if not any("not support" in text for text in change_problems(resolve(()), {name: value}, version))
    }
    flags = [f"--{name}={value}" for name, value in accepted.items()]
    result = subprocess.run([etcd(minor), "--version", *flags], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr[:300]
    # An invalid URL stops etcd after it has decoded the file.
    file = tmp_path / "etcd.json"
    file.write_text(json.dumps({**file_values(accepted, ()), "listen-peer-urls": "stop-here"}))
    result = subprocess.run(
        [etcd(minor), "--config-file", file], capture_output=True, text=True, check=False, timeout=60
    )
    assert "listen-peer-urls" in result.stderr and "unmarshal" not in result.stderr, result.stderr[:500]


@pytest.mark.parametrize(
    ("before", "changed", "removed"),
    [
        (["etcd", "--max-wals", "1", "--name=a"], ["etcd", "--max-wals=2", "--name=a"], ["etcd", "--name=a"]),
        (
            ["sh", "-c", 'etcd --max-wals="1" -x'],
            ["sh", "-c", 'etcd --max-wals="2" -x'],
            ["sh", "-c", "etcd  -x"],
        ),
        (
            ["sh", "-c", "# --max-wals=9\netcd --max-wals=1"],
            ["sh", "-c", "# --max-wals=9\netcd --max-wals=2"],
            ["sh", "-c", "# --max-wals=9\netcd "],
        ),
    ],
)
def test_flag_of_a_container_is_changed_where_it_is(before, changed, removed):
    for value, expected in (("2", changed), (None, removed)):
        fields = {"command": list(before), "args": [], "env": []}
        _change(fields, {}, "max-wals", value, is_direct=before[0] == "etcd")
        assert fields == {"command": expected, "args": [], "env": []}


def test_removing_a_flag_keeps_the_comments_of_a_manifest():
    text = (
        "# mine\nspec:\n  containers:\n  - command:\n    - etcd\n    - --name=a  # why\n    - --max-wals=1\n"
    )
    assert changed_manifest(text, {"max-wals": None}) == text.replace("    - --max-wals=1\n", "")


@pytest.mark.parametrize(
    "settings", ["", "      settings: {max-wals: 1}\n", "      settings:\n        max-wals: 1  # old\n"]
)
def test_profile_edit_keeps_comments_and_can_be_reverted(settings, tmp_path):
    file = tmp_path / "config.yaml"
    file.write_text(
        f"profiles:\n  p:  # mine\n    kind: kube\n    bootstrap:\n{settings}      members: 3  # odd\n"
    )
    written, old = with_bootstrap_values(file, "p", {"settings.max-wals": 2, "settings.log-level": "warn"})
    assert written.profile.bootstrap.settings == {"max-wals": 2, "log-level": "warn"}
    assert "# mine" in written.after and "# odd" in written.after
    file.write_text(written.after)
    reverted = yaml.safe_load(with_bootstrap_values(file, "p", old)[0].after)["profiles"]["p"]["bootstrap"]
    assert reverted == {"members": 3, "settings": {"max-wals": 1} if settings else {}}
