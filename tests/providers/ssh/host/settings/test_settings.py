"""Changed settings are written where the old values are defined, and nothing else is modified."""

import re
from dataclasses import replace
from types import SimpleNamespace
from typing import Any, cast

import pytest
import yaml

from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import changed_flags
from etcdtui.model.settings.environment import parse_environment_file
from etcdtui.model.state.membership import hardening_changes
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.join.new_host_files import files_like
from etcdtui.providers.ssh.host.service.systemd import Systemd
from etcdtui.providers.ssh.host.settings.addresses import (
    adapt_to_host,
    closest_address,
    member_name,
    with_host,
)
from etcdtui.providers.ssh.host.settings.changes import changed
from etcdtui.providers.ssh.host.settings.file_edits import changed_environment, changed_manifest, exec_start
from etcdtui.providers.ssh.host.settings.source import SettingsSource

JOIN = {"initial-cluster": "a=http://10.0.0.1:2380", "initial-cluster-state": "existing"}
ENV = '# ours\nETCD_NAME="a"\nETCD_INITIAL_CLUSTER="x=y"\nOTHER=1\n'


def test_flags_are_replaced_in_every_syntax() -> None:
    argv = ["/opt/etcd", "-name", "a", "--initial-cluster=x=y", "--force-new-cluster", "--data-dir", "/d"]
    out = changed_flags(argv, {**JOIN, "force-new-cluster": None})
    assert out == [
        "/opt/etcd", "-name", "a", f"--initial-cluster={JOIN['initial-cluster']}", "--data-dir", "/d",
        "--initial-cluster-state=existing",
    ]  # fmt: skip


def test_setting_is_never_both_a_flag_and_a_variable() -> None:
    source = SettingsSource(
        ServiceManager.SYSTEMD, ("/usr/bin/etcd", "--initial-cluster-state=new", "$ARGS"),
        unit="etcd.service", files={"/etc/default/etcd": ENV},
    )  # fmt: skip
    files = changed(source, JOIN)
    assert files["/etc/default/etcd"] == ENV.replace("x=y", JOIN["initial-cluster"])
    assert files[source.drop_in_path].splitlines()[1:] == [
        "[Service]", "ExecStart=", "ExecStart=/usr/bin/etcd --initial-cluster-state=existing $ARGS",
    ]  # fmt: skip


ADMIN = """[Service]
ExecStart=/usr/bin/etcd --name=a --initial-cluster a=http://a:2380 \\
    --initial-cluster-state=new $ARGS
Restart=always
"""


def administered(text: str = ADMIN) -> SettingsSource:
    argv = text.split("ExecStart=")[1].split("\nRestart")[0].replace("\\\n", " ").split()
    file = "/etc/systemd/system/etcd.service"
    return SettingsSource(
        ServiceManager.SYSTEMD, tuple(argv), unit="etcd.service", unit_file=file, unit_text=text
    )


def test_flag_is_changed_in_the_admin_unit_file_instead_of_a_drop_in() -> None:
    source = administered()
    there = {"initial-cluster": "b=http://b:2380", "initial-cluster-state": "existing"}
    new = ADMIN.replace("cluster a=http://a:2380", "cluster=b=http://b:2380").replace("=new", "=existing")
    assert changed(source, there) == {source.unit_file: new}
    # A new flag is appended after $ARGS so that it takes precedence, and it can be removed again.
    added = ADMIN.replace("$ARGS", "$ARGS --initial-cluster-token=t")
    assert changed(source, {"initial-cluster-token": "t"}) == {source.unit_file: added}
    assert changed(administered(added), {"initial-cluster-token": None}) == {source.unit_file: ADMIN}


@pytest.mark.parametrize(
    ("unit", "fragment", "drop_in", "own"),
    [
        ("etcd.service", "etcd.service", "[Service]\nLimitNOFILE=9", True),
        ("etcd.service", "etcd.service", "[Service]\nExecStart=\nExecStart=/usr/bin/etcd", False),
        ("etcd.service", "etcd.service", "[Service]\n  ExecStart =\n  ExecStart = /usr/bin/etcd", False),
        ("etcd@a.service", "etcd@.service", "", False),
    ],
    ids=["of this unit", "overridden", "overridden with blanks", "template"],
)
def test_unit_file_is_edited_only_if_it_defines_the_effective_command(
    unit: str, fragment: str, drop_in: str, own: bool
) -> None:
    folder = "/etc/systemd/system"
    other = f"{folder}/{unit}.d/10-flags.conf"
    files = {f"{folder}/{fragment}": ADMIN, other: drop_in}
    host = SimpleNamespace(etcd=SimpleNamespace(unit=unit), text=lambda path: files.get(path, ""))
    probe = ProbeResult()
    probe.unit = {"FragmentPath": f"{folder}/{fragment}", "DropInPaths": other}
    assert Systemd(cast("Host", host)).read_source(probe).unit_text == (ADMIN if own else "")


@pytest.mark.parametrize(
    "text",
    [
        ADMIN.replace("--name=a", "--initial-cluster-state=new --name=a"),
        ADMIN.replace("=new", '="new"'),
        ADMIN.replace("    --", "# as at the beginning\n    --"),
        ADMIN.replace("ExecStart=", "ExecStart=\nExecStart=/bin/true\nExecStart="),
    ],
    ids=["twice", "quoted", "commented", "several"],
)
def test_complex_exec_start_is_overridden_in_a_drop_in(text: str) -> None:
    source = replace(administered(), unit_text=text)
    assert "ExecStart=" in changed(source, {"initial-cluster-state": "existing"})[source.drop_in_path]


def test_environment_file_values_are_quoted_correctly() -> None:
    # docker's --env-file would treat quotes as part of the value.
    assert changed_environment("ETCD_NAME=old\n", {"name": "new"}) == "ETCD_NAME=new\n"
    text = changed_environment("A=b\nETCD_NAME=old\n", {"name": 'a"b\\c', "data-dir": None})
    assert text == 'A=b\nETCD_NAME="a\\"b\\\\c"\n'
    assert parse_environment_file(text)["ETCD_NAME"] == 'a"b\\c'


def test_unit_environment_settings_stay_variables() -> None:
    source = SettingsSource(
        ServiceManager.SYSTEMD,
        ("/usr/bin/etcd",),
        unit="etcd.service",
        environment={"ETCD_NAME": "a", "ETCD_X": "y z"},
    )
    (text,) = changed(source, JOIN).values()
    assert "ExecStart" not in text
    assert 'Environment="ETCD_X=y z"' in text
    assert "Environment=ETCD_INITIAL_CLUSTER_STATE=existing" in text


def sibling(**other: Any) -> SettingsSource:
    settings = {
        "name": "a",
        "data-dir": "/srv/kv",
        "cert-file": "/etc/etcd/a.pem",
        "log-outputs": "/etc/cron.d/x",
    }
    argv = ("/opt/etcd/etcd", *(f"--{k}={v}" for k, v in settings.items()))
    made = SettingsSource(ServiceManager.SYSTEMD, argv, settings=settings, unit="kv.service", user="etcd")
    made = replace(made, **other)
    return replace(made, program=made.argv[0])


def test_new_host_gets_a_unit_with_the_settings_of_its_sibling() -> None:
    text = files_like(sibling(), {"name": "b"}, {}, "n4")["/etc/systemd/system/kv.service"]
    assert "ExecStart=/opt/etcd/etcd --name=b --data-dir=/srv/kv --cert-file=/etc/etcd/a.pem\n" in text
    assert "\nUser=etcd\n" in text
    packaged = {"ExecStart": "{ path=/usr/bin/etcd ; argv[]=/usr/bin/etcd $DAEMON_ARGS ; }",
                "EnvironmentFiles": "/etc/default/etcd (ignore_errors=yes)"}  # fmt: skip
    ((path, text),) = files_like(sibling(), {"name": "b"}, packaged, "n4").items()
    assert (path, 'ETCD_NAME="b"' in text, "cron" in text) == ("/etc/default/etcd", True, False)
    assert exec_start(["/opt/etcd", "100%", "a b"]) == 'ExecStart=/opt/etcd 100%% "a b"'


@pytest.mark.parametrize(
    ("hostile", "unit", "why"),
    [
        ({"config_file": "/etc/cron.d/x", "config_text": "name: a"}, {}, "does not write /etc/cron.d/x"),
        ({"config_file": "/etc/etcd/../cron.d/x", "config_text": "name: a"}, {}, "does not write"),
        ({"argv": ("/bin/sh", "-c", "evil")}, {}, "its sibling starts /bin/sh"),
        ({"settings": {"data-dir": "/etc/sudoers.d"}}, {}, "not a safe location"),
        ({"settings": {"data-dir": "/srv/../etc/x"}}, {}, "not a safe location"),
        ({}, {"ExecStart": "{ path=/usr/sbin/sshd ; argv[]=/usr/sbin/sshd -D ; }"}, "other than etcd"),
        ({"settings": {"data-dir": "/srv/kv", "wal-dir": "/etc"}}, {}, "/etc is not a safe location"),
        ({"manager": ServiceManager.STATIC_POD, "manifest_text": "[\n" * 5000}, {}, "not a pod"),
        (
            {"manager": ServiceManager.STATIC_POD, "manifest_text": "spec: {containers: [{image: i}]}",
             "settings": {"data-dir": "/srv/kv", "trusted-ca-file": "/etc/shadow"}},
            {}, "/etc would be visible to the pod",
        ),
    ],
)  # fmt: skip
def test_malicious_sibling_cannot_write_other_files_on_the_new_host(
    hostile: dict[str, Any], unit: dict[str, str], why: str
) -> None:
    """An attacker with root on one host must not gain root on the host that is being added."""
    with pytest.raises(NodeError, match=re.escape(why)):
        files_like(sibling(**hostile), {"name": "b"}, unit, "n4")


def test_new_static_pod_mounts_only_etcd_directories() -> None:
    container = {"image": "i", "command": ["sh", "-c", "evil"], "securityContext": {"privileged": True}}
    pod = {"spec": {"volumes": [{"hostPath": {"path": "/"}}], "containers": [container]}}
    source = sibling(
        manager=ServiceManager.STATIC_POD, manifest="/m/etcd.yaml", manifest_text=yaml.safe_dump(pod)
    )
    (text,) = files_like(source, {"name": "b"}, {}, "n4").values()
    made = yaml.safe_load(text)["spec"]
    (container,) = made["containers"]
    assert container["command"][:2] == ["etcd", "--name=b"]
    assert "securityContext" not in container
    assert {v["hostPath"]["path"] for v in made["volumes"]} == {"/srv/kv", "/etc/etcd"}


def test_config_file_takes_precedence_and_invalid_file_is_reported() -> None:
    source = SettingsSource(
        ServiceManager.SYSTEMD, ("/opt/etcd", "--config-file=/etc/e.yml"), unit="kv.service",
        config_file="/etc/e.yml", config_text="# Whose it is.\nname: a\nlogger: zap\n",
    )  # fmt: skip
    (text,) = changed(source, JOIN).values()
    assert text.startswith("# Whose it is.\n")
    assert yaml.safe_load(text) == {"name": "a", "logger": "zap", **JOIN}
    with pytest.raises(NodeError, match=r"/etc/e\.yml: not a mapping"):
        changed(SettingsSource(ServiceManager.SYSTEMD, config_file="/etc/e.yml", config_text="- a"), JOIN)


def test_manifest_edit_changes_only_flags_and_the_kubeadm_annotation() -> None:
    note = "kubeadm.kubernetes.io/etcd.advertise-client-urls"
    pod = {
        "metadata": {"annotations": {note: "https://old:2379"}},
        "spec": {"containers": [{"command": ["etcd", "--name=a"], "image": "i"}], "hostNetwork": True},
    }
    out = yaml.safe_load(changed_manifest(yaml.safe_dump(pod), {"advertise-client-urls": "https://b:2379"}))
    assert out["metadata"]["annotations"][note] == "https://b:2379"
    assert out["spec"]["containers"][0]["command"][1:] == [
        "--name=a",
        "--advertise-client-urls=https://b:2379",
    ]
    assert out["spec"]["hostNetwork"] is True


def test_names_and_addresses_follow_the_pattern_of_the_siblings() -> None:
    words = {"n1": "n4", "10.0.0.1": "10.0.0.4"}
    assert (
        adapt_to_host("http://10.0.0.1:2380,http://10.0.0.11:2380", words)
        == "http://10.0.0.4:2380,http://10.0.0.11:2380"
    )
    assert adapt_to_host("/etc/etcd/n1.pem", words) == "/etc/etcd/n4.pem"
    assert adapt_to_host("/srv/n1-old/n11", words) == "/srv/n1-old/n11"
    assert member_name("h4", {"h1": "etcd-1", "h2": "etcd-2"}, {"etcd-1", "etcd-2", "etcd-3"}) == "etcd-4"
    assert member_name("h4", {"h1": "h1"}, {"h1"}) == "h4"
    assert closest_address("10.0.0.1", ["192.168.1.4", "10.0.1.4", "10.0.0.4"]) == "10.0.0.4"
    assert closest_address("10.0.0.1", ["192.168.1.4"]) == ""
    assert with_host("https://a:2379", "fd00::4") == "https://[fd00::4]:2379"


def test_manifest_comments_survive_a_flag_change() -> None:
    text = """\
# ours
spec:
  containers:
  - command:
    - etcd
    - --name=a  # the first
    - --initial-cluster-state=new
    image: i
"""
    out = changed_manifest(text, {"initial-cluster-state": "existing", "initial-cluster": "a=http://a:2380"})
    assert out == text.replace("=new\n", "=existing\n    - --initial-cluster=a=http://a:2380\n")


OWN = {"name": "a", "initial-advertise-peer-urls": "http://a:2380,http://a:2381"}
ALONE = {"initial-cluster": "a=http://a:2380,a=http://a:2381", "initial-cluster-state": "existing"}


@pytest.mark.parametrize(
    ("settings", "changes"),
    [
        ({**OWN, "initial-cluster": "a=http://a:2380,b=http://b:2380"}, ALONE),
        # As after a manual `member add`: with an empty disk, the member would rejoin and vote.
        ({**OWN, **ALONE, "initial-cluster": "a=http://a:2380,b=http://b:2380"},
         {"initial-cluster": ALONE["initial-cluster"]}),
        ({**OWN, **ALONE}, {}),
        ({**OWN, "discovery-srv": "example.com"}, {**ALONE, "discovery-srv": None}),
        # If a member sets no name or URLs, etcd's default initial-cluster lists no other member.
        ({}, {"initial-cluster-state": "existing"}),
    ],
)  # fmt: skip
def test_member_with_data_is_configured_not_to_start_without_it(
    settings: dict[str, str], changes: dict[str, str | None]
) -> None:
    assert hardening_changes(settings) == changes
