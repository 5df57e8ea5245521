"""Detection of k3s, RKE2 and k0s from canned probe output. The hosts lab runs the probe on stand-ins."""

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.model.cluster import RunState
from etcdtui.providers.ssh.host.detect.detection import DetectedService, detect, exclude_unrelated_processes
from etcdtui.providers.ssh.host.detect.probe import parse_probe
from etcdtui.providers.ssh.host.detect.servers import next_etcd_dir
from etcdtui.providers.ssh.host.detect.status import describe
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from tests.providers.ssh.host.detect.canned import listed

CONFIG = "/etc/rancher/k3s/config.yaml"
POD = f"0::/kubepods/burstable/pod{'1a' * 16}/x"


def unit(name, command, active="inactive"):
    start = f"{{ path={command.split()[0]} ; argv[]={command} ; ignore_errors=no }}"
    values = {"Id": f"{name}.service", "ExecStart": start, "UnitFileState": "enabled", "ActiveState": active}
    values["EnvironmentFiles"] = "/etc/k.env (ignore_errors=yes)"
    return "".join(f"server {key}={value}\n" for key, value in values.items()) + "server \n"


def process(name, cgroup, *argv, uid=0, cwd="/"):
    lines = [
        f"status:Name:\t{name}",
        f"status:Uid:\t{uid}",
        f"cgroup:{cgroup}",
        *(f"cmdline:{a}" for a in argv),
    ]
    return f"proc 20\ncwd {cwd}\n" + "".join(f"/proc/20/{line}\n" for line in lines)


def found(text, files, **configured):
    settings = SshHost(**configured)
    probe = exclude_unrelated_processes(parse_probe(text), settings, DetectedService(), 1000)
    return detect(probe, settings, DetectedService(), lambda path: files.get(path, "")), probe


def etcd_in(root):
    return {f"{root}/server/db/etcd/config": f"name: n1-5f3a09c1\ndata-dir: {root}/server/db/etcd\n"}


@pytest.mark.parametrize(
    ("flags", "files"),
    [
        ("--data-dir /srv/k/", {CONFIG: "data-dir: /old"}),
        ("-d /srv/k", {}),
        ("", {"/etc/k.env": "K3S_DATA_DIR='/srv/k'"}),
        ("", {CONFIG: "data-dir: /old", f"{CONFIG}.d/a.yaml": "data-dir: /srv/k"}),
        ("-c /opt/k.yaml", {"/opt/k.yaml": "data-dir: /srv/k", f"{CONFIG}.d/a.yaml": "data-dir: /old"}),
    ],
)
def test_stopped_server_is_found_with_its_data_directory(flags, files):
    text = unit("k3s-shop", f"/opt/bin/k3s server {flags}") + f"dropin {CONFIG}.d/a.yaml\n"
    detected, _ = found(text, files | etcd_in("/srv/k"))
    assert (detected.unit, detected.data_dir) == ("k3s-shop.service", "/srv/k/server/db/etcd")
    assert detected.member_name == "n1-5f3a09c1" and detected.refusal(HostAction.START) == ("", "")
    assert detected.supervisor.tls[0] == "/srv/k/server/tls/etcd/server-ca.crt"


def test_running_server_overrules_an_edited_configuration():
    running = process("k3s-server", "0::/system.slice/k3s.service", "k3s server", cwd="/srv/k/server")
    detected, probe = found(
        running + unit("k3s", "/bin/k3s server"), {CONFIG: "data-dir: /new"} | etcd_in("/srv/k")
    )
    assert detected.data_dir == "/srv/k/server/db/etcd" and [own.pid for own in probe.processes] == [20]


@pytest.mark.parametrize(("command", "root"), [("/bin/k3s server", "/new"), ("/opt/wrapper", "/srv/k")])
def test_next_start_has_the_edited_configuration_unless_a_wrapper_decides(command, root):
    running = process("k3s-server", "0::/system.slice/k3s.service", "k3s server", cwd="/srv/k/server")
    files = {CONFIG: "data-dir: /new"} | etcd_in("/srv/k")
    detected, probe = found(running + unit("k3s", command), files)
    assert next_etcd_dir(detected.server, probe, lambda path: files.get(path, "")) == f"{root}/server/db/etcd"


@pytest.mark.parametrize(
    ("text", "files"),
    [
        (unit("k3s", "/bin/k3s agent"), etcd_in("/var/lib/rancher/k3s")),
        (unit("k3s", "/bin/k3s server"), {}),
        (unit("rke2-server", "/bin/rke2 server --datastore-endpoint=https://db"), {}),
        (unit("k0scontroller", "/bin/k0s controller --single"), {}),
        (unit("k3s", "/bin/k3s server --cluster-init") + listed("etcd", "enabled"), {}),
        (process("k3s-server", "0::/user.slice", "k3s", uid=1001, cwd="/tmp/server"), etcd_in("/tmp")),
        (process("k3s-server", "0::/docker/1", "k3s", cwd="/srv/k/server"), etcd_in("/srv/k")),
    ],
)
def test_service_without_a_managed_etcd_is_no_server(text, files):
    detected, probe = found(text, files)
    assert detected.server is None and not probe.processes


def test_server_that_lost_its_data_is_still_found():
    detected, _ = found(unit("k3s", "/bin/k3s server"), {CONFIG: "server: https://cp1:6443"})
    assert detected.server.join_sources == (f"`server:` in {CONFIG}",)


def test_server_holds_no_secret():
    flags = "-t hunter2 --agent-token=hunter2 --vpn-auth joinKey=hunter2 --etcd-s3-secret-key hunter2 --debug"
    files = {"/etc/k.env": "K3S_TOKEN=hunter2", CONFIG: "token: hunter2"} | etcd_in("/var/lib/rancher/k3s")
    detected, _ = found(unit("k3s", f"/bin/k3s server --token-file /t {flags}"), files)
    assert "hunter2" not in repr(detected)
    assert (
        " ".join(detected.server.options) == "--token-file /t --agent-token=SECRET --vpn-auth SECRET --debug"
    )


@pytest.mark.parametrize("configured", [{}, {"unit": "rke2-server"}])
def test_rke2_is_stopped_although_its_manifest_exists(configured):
    text = unit("rke2-server", "/bin/rke2 server -d /srv/k") + "manifest absent\n"
    detected, probe = found(text, etcd_in("/srv/k"), **configured)
    probe.manifest = "present"
    assert describe(probe, detected, SshHost(**configured), "")[0] is RunState.STOPPED


def test_rke2_without_its_unit_is_recognized_and_not_stopped():
    manifest, config = "/srv/k/agent/pod-manifests/etcd.yaml", "--config-file=/srv/k/server/db/etcd/config"
    pod = (
        "metadata: {name: etcd, annotations: {etcd.k3s.io/initial: '{}'}}\n"
        f"spec: {{containers: [{{name: etcd, command: [etcd, '{config}']}}]}}"
    )
    detected, _ = found(
        process("etcd", POD, "etcd", config) + f"pod {manifest}\n", {manifest: pod} | etcd_in("/srv/k")
    )
    assert detected.server.root == "/srv/k"
    assert all("RKE2" in detected.refusal(action)[0] for action in HostAction)
