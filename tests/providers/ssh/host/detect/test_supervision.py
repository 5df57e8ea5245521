"""Detection of etcd's binary, settings and supervisor from canned probe output. No host is contacted."""

import shlex
import shutil
import subprocess
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.model.cluster import RunState
from etcdtui.model.settings.config_file import changed_file, load, settings_of
from etcdtui.model.settings.effective import read_settings
from etcdtui.model.settings.environment import read_environment_file
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager, detect, with_unit
from etcdtui.providers.ssh.host.detect.manifest import command_in, find_manifest
from etcdtui.providers.ssh.host.detect.probe import bus_path, parse_probe
from etcdtui.providers.ssh.host.detect.shell_command import switched_account, unwrap_command
from etcdtui.providers.ssh.host.detect.status import describe
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.detect.tools import PROGRAM
from etcdtui.providers.ssh.host.detect.unit import environment_files
from etcdtui.providers.ssh.host.host import exclude_others
from etcdtui.providers.ssh.host.service.control import ServiceControl
from tests.providers.ssh.host.detect.canned import inspected, listed
from tests.support.tools import etcd

ID = "4f8a1b2c3d4e" + "5" * 52
PROCESS = "proc 20\n/proc/20/status:Uid:\t0\t0\n/proc/20/status:PPid:\t9\n/proc/20/cmdline:etcd\n"


def found_in(text: str) -> DetectedService:
    """Detect the etcd service from probe output."""
    return detect(parse_probe(PROCESS + text), SshHost(), DetectedService(), lambda _: "")


@pytest.mark.parametrize(
    ("script", "argv"),
    [
        ("GOMAXPROCS=$(nproc) /usr/bin/etcd", ["/usr/bin/etcd"]),
        ("cd /x && exec etcd --name=\"$N\" --y='a b' >>/log 2>&1", ["etcd", "--name=n 1", "--y=a b"]),
        ("etcdctl member list || true; exec nice -n -19 ionice -c2 -n0 etcd $N", ["etcd", "n", "1"]),
        ("sudo -u etcd /opt/etcd-v3.5.1/etcd", None),
        ("sudo -u etcd /opt/v3/etcd --x `id`", ["/opt/v3/etcd"]),
        ("exec etcd --name $(hostname) --x=$(id) --y z", ["etcd", "--y", "z"]),
        ("exec /usr/local/bin/start.sh", None),
        ("su -s /bin/sh -c 'exec /opt/v3/etcd --name=a' etcd", ["/opt/v3/etcd", "--name=a"]),
        ("gosu etcd /opt/v3/etcd --name=a", ["/opt/v3/etcd", "--name=a"]),
        ("start-stop-daemon -S -c etcd -x /opt/v3/etcd", ["/opt/v3/etcd"]),
        ("systemd-cat -t etcd timeout 9 /opt/v3/etcd", ["/opt/v3/etcd"]),
    ],
)
def test_etcd_command_is_extracted_from_a_shell_wrapper(script: str, argv: list[str] | None) -> None:
    given = ["/bin/bash", "-o", "pipefail", "-ec", script]
    expected = ["/opt/etcd-v3.5.1/etcd"] if "v3.5.1" in script else argv or given
    assert [*unwrap_command(given, {"N": "n 1"}, lambda _: "")[0]] == expected


STARTS = """\
/usr/bin/etcd
/bin/bash -c GOMAXPROCS=$(nproc) /usr/bin/etcd
/usr/lib/coreos/etcd-wrapper $ETCD_OPTS
/bin/sh /opt/run_etcd.sh
/bin/bash -o pipefail -c /opt/v3/etcd 2>&1 | logger
/bin/su -s /bin/sh -c exec /opt/v3/etcd --name=a etcd
/usr/bin/docker run --rm --name db -v /srv/etcd:/srv/etcd quay.io/coreos/etcd:v3.5.1 --name a
/usr/bin/docker run --net=host quay.io/coreos/etcd:v3.5.1 /usr/local/bin/etcd --name a
/usr/bin/podman run --name systemd-db --rm gcr.io/etcd-development/etcd@sha256:0123abc
/usr/bin/docker start -a etcd
/usr/bin/snap run etcd
/usr/sbin/daemonize -c /srv/etcd /usr/local/bin/etcd --name=a"""
NAMES_IT = """\
/usr/bin/confd -backend etcd -node http://127.0.0.1:2379
/usr/bin/rsync -a /srv/etcd backup:/srv/etcd
/usr/local/bin/etcd-backup.sh /srv/etcd
/usr/bin/docker exec etcd etcdctl snapshot save /x
/usr/bin/docker run -v /etc/ssl/etcd:/etc/ssl/etcd --link etcd quay.io/coreos/flannel:v0.9
/usr/local/bin/node_exporter --collector.systemd.unit-include=etcd
/usr/local/bin/kube-apiserver --cert-dir=/etc/etcd"""


@pytest.mark.parametrize("command", STARTS.splitlines() + NAMES_IT.splitlines())
def test_unit_that_only_mentions_etcd_is_not_a_candidate(command: str) -> None:
    path = command.partition(" ")[0]
    start = f"{{ path={path} ; argv[]={command} ; ignore_errors=no ; pid=0 }}"
    text = "".join(
        f"likely ExecStart={start}\nlikely Id={name}\nlikely UnitFileState=enabled\nlikely \n"
        for name in ("db.service", "etcd.service")
    )
    expected = {"etcd.service": True} | ({"db.service": True} if command in STARTS else {})
    assert parse_probe(text).candidates == expected


def test_script_arguments_keep_their_word_boundaries() -> None:
    text = '#!/bin/sh\nexec /opt/v3/etcd --name=a "$@" --y "$1" $2\n'
    for given, known in (((), ()), (("--x=b c", "d e"), ("--x=b c", "d e"))):
        command = unwrap_command(("/opt/start-etcd.sh", *given), {}, lambda _: text)
        rest = ("--x=b c", "d", "e") if given else ("",)
        assert command.argv == ("/opt/v3/etcd", "--name=a", *known, "--y", *rest)


def test_container_options_are_not_mistaken_for_the_command() -> None:
    words = "podman run --name etcd -v /srv/etcd:/d quay.io/coreos/etcd:v3.5 /usr/local/bin/etcd --name=a"
    assert unwrap_command(words.split(), {}, lambda _: "")[0] == ("/usr/local/bin/etcd", "--name=a")
    words = "docker run --rm -v /srv/etcd:/d --entrypoint=/bin/etcd example.com/rhel7/etcd --name=a"
    assert unwrap_command(words.split(), {}, lambda _: "")[0] == ("/bin/etcd", "--name=a")
    shell = ["podman", "run", "example.com/db:1", "sh", "-c", "exec /start-etcd.sh --name=a"]
    assert unwrap_command(shell, {}, lambda _: '#!/bin/sh\nexec etcd "$@"').contained
    shell[-1] = "exec /bin/etcd --name=a"
    assert unwrap_command(shell, {}, lambda _: "") == (("/bin/etcd", "--name=a"), {}, True)
    words = "docker run --name db quay.io/coreos/etcd:v3.5 --name a"
    assert unwrap_command(words.split(), {}, lambda _: "")[0] == ("etcd", "--name", "a")


@pytest.mark.parametrize(
    ("above", "group", "runs", "service"),
    [
        ("9 runsv\nfolder /etc/sv/kv", "/system.slice/runit.service", "runit service", "/etc/sv/kv"),
        ("9 supervisord", "/system.slice/supervisor.service", "supervisord program", "kv:kv"),
        ("9 containerd-shim", f"/system.slice/docker-{ID}.scope", "docker container", ID[:12]),
        ("9 conmon", f"/machine.slice/libpod-{ID}.scope/container", "podman container", ID[:12]),
    ],
)
def test_known_supervisors_are_detected_and_can_stop_etcd(
    above: str, group: str, runs: str, service: str
) -> None:
    names = "env SUPERVISOR_GROUP_NAME=kv\nenv SUPERVISOR_PROCESS_NAME=kv\n"
    detected = found_in(f"/proc/20/cgroup:0::{group}\n{names}above {above}\n")
    assert detected.supervisor is not None
    assert (detected.manager, detected.supervisor.name, detected.service) == (
        ServiceManager.SUPERVISED,
        runs,
        service,
    )
    assert detected.refusal(HostAction.STOP) == ("", "")
    assert detected.refusal(HostAction.CONFIGURE)[0]


@pytest.mark.parametrize(
    ("above", "way"),
    [("supervise-daemo", "rc-service"), ("s6-supervise", "s6-svc -d"), ("supervise", "svc -d")],
)
def test_actions_are_refused_under_a_supervisor_that_restarts_etcd(above: str, way: str) -> None:
    """Checks detection by process name only. None of these supervisors runs in this test."""
    detected = found_in(f"/proc/20/cgroup:0::/\nabove 9 {above}\n")
    assert all(way in detected.refusal(action)[1] for action in HostAction if action is not HostAction.START)


def test_stop_is_refused_for_auto_removed_or_unit_managed_containers() -> None:
    group = f"/proc/20/cgroup:0::/docker/{ID}\n"
    assert "--rm" in found_in(f"{group}container docker {ID} true /kv\n").refusal(HostAction.STOP)[0]
    unit = found_in(f"{group}container docker {ID} false /kv\n{listed('kv', 'enabled', 'active')}")
    assert "run by kv.service" in unit.refusal(HostAction.STOP)[0]


def test_container_is_attributed_to_the_unit_that_runs_its_client() -> None:
    """The container's paths refer to the image, except for directories that are mounted from the host."""
    about = f"container docker {ID} true /kv \nmount /srv/kv /data\nrunner kv.service\ncontained yes\n"
    text = f"/proc/20/cgroup:0::/docker/{ID}\n/proc/20/cmdline:--data-dir=/data/a\n{about}"
    detected = found_in(text)
    assert (detected.manager, detected.unit) == (ServiceManager.SYSTEMD, "kv.service")
    probe = parse_probe(f"{PROCESS}{text}unit Id=kv.service\n")
    runs = with_unit(detected, probe, lambda _: "")
    assert runs.data_dir == "/srv/kv/a"
    assert runs.refusal(HostAction.STOP) == ("", "")
    assert "a container of kv.service" in runs.refusal(HostAction.UPGRADE)[0]
    # While the container is stopped, the unit alone does not reveal the data directory.
    run = "path=/usr/bin/docker ; argv[]=/usr/bin/docker run quay.io/etcd:v3 etcd --data-dir=/data/a"
    ended = parse_probe(f"unit Id=kv.service\nunit ExecStart={{ {run} ; ignore_errors=no }}\n")
    assert with_unit(runs, ended, lambda _: "").data_dir == "/srv/kv/a"
    assert with_unit(DetectedService(unit="kv.service"), ended, lambda _: "").data_dir == ""


def test_actions_are_refused_for_lxc_and_swarm_containers() -> None:
    """If we started such an etcd directly, it would run on the host with paths from the image."""
    lxc = "/proc/20/cgroup:0::/lxc.payload.db/system.slice/etcd.service\ncontained yes\n"
    detected = found_in(lxc)
    assert "pid 20; in a container" in describe(parse_probe(PROCESS + lxc), detected, SshHost(), "")[1]
    assert all("container" in detected.refusal(action)[0] for action in HostAction)
    swarm = found_in(f"/proc/20/cgroup:0::/docker/{ID}\ncontainer docker {ID} false /kv.1.x kv\n")
    assert "the Swarm service kv" in swarm.refusal(HostAction.STOP)[0]


def test_wrapper_script_named_etcd_is_not_the_etcd_process() -> None:
    wrapper = PROCESS.replace(
        "/proc/20/cmdline:etcd", "/proc/20/cmdline:/bin/bash\n/proc/20/cmdline:/bin/etcd"
    )
    assert parse_probe(PROCESS).processes and not parse_probe(wrapper).processes


def test_snap_data_directory_is_a_host_path() -> None:
    unit = "snap.etcd.etcd.service"
    text = f"{PROCESS}/proc/20/cgroup:0::/system.slice/{unit}\n"
    text += "/proc/20/cmdline:--data-dir=/var/snap/etcd/current\n"
    probe = parse_probe(f"{text}mount /var/snap /var/snap\ncontained yes\nunit Id={unit}\nunit MainPID=20\n")
    detected = with_unit(DetectedService(unit=unit), probe, lambda _: "")
    assert (detected.data_dir, detected.refusal(HostAction.STOP)) == ("/var/snap/etcd/current", ("", ""))
    assert "snap refresh" in detected.refusal(HostAction.UPGRADE)[1]


def test_stop_is_refused_if_the_unit_also_runs_other_processes() -> None:
    unit = "/system.slice/all.service"
    beside = f"beside 9 {{}} start\nwithin 0::{unit}\nbeside 20 etcd etcd\nwithin 0::{unit}\n"
    beside += f"beside 21 rotatelogs rotatelogs\nwithin 0::{unit}\nbeside 22 busybox cat\nwithin 0::{unit}\n"
    text = f"/proc/20/cgroup:0::{unit}\nunit Id=all.service\nunit MainPID=9\n"
    shell, more = (parse_probe(PROCESS + text + beside.format(program)) for program in ("bash", "ruby"))
    known = DetectedService(unit="all.service")
    assert with_unit(known, shell, lambda _: "").refusal(HostAction.STOP) == ("", "")
    why, instead = with_unit(known, more, lambda _: "").refusal(HostAction.STOP)
    assert why == "all.service also runs start"
    assert "systemctl stop all.service" in instead


def test_only_a_real_etcd_binary_is_run_to_get_its_version(tmp_path: Path) -> None:
    fake, ran = tmp_path / "etcd", tmp_path / "ran"
    fake.write_text(f"#!/bin/sh\ntouch {ran}\necho etcd Version: 3.5.1\n")
    fake.chmod(0o755)

    def version(path: object) -> str:
        argv = ["sh", "-c", f'{PROGRAM}version "$1"', "sh", str(path)]
        return subprocess.run(argv, capture_output=True, text=True, check=False).stdout.strip()

    assert version(etcd()).startswith("3.")
    assert version(fake) == version(etcd().with_name("etcdctl")) == ""
    assert not ran.exists()


def test_only_a_symlink_to_a_release_directory_is_switchable(tmp_path: Path) -> None:
    for folder, other in (("etcd-v1", "etcdctl"), ("usr-bin", "bash")):
        (tmp_path / folder).mkdir()
        for name in ("etcd", other):
            shutil.copy(etcd(), tmp_path / folder / name)
    (tmp_path / "etcd").symlink_to("etcd-v1")
    (tmp_path / "bin").symlink_to("usr-bin")

    def link(path: str) -> str:
        argv = ["sh", "-c", f'{PROGRAM}link_to "$1"', "sh", f"{tmp_path}/{path}"]
        return subprocess.run(argv, capture_output=True, text=True, check=True).stdout.strip()

    assert link("etcd/etcd") == f"{tmp_path}/etcd"
    assert link("bin/etcd") == ""


def test_environment_file_is_parsed_like_systemd() -> None:
    text = '; no\n# no \\\nA=hidden\nB = "x \\\ny" \nexport C=1\n'
    text += "D=a\\ b\\\n c  \nE='l1\nl2''!'\nF=\"\\$\\x\"\n"
    assert read_environment_file(text) == {"B": "x y", "D": "a b c", "E": "l1\nl2!", "F": "$\\x"}


def test_config_file_is_parsed_like_etcd() -> None:
    text = "peer: &at http://10.0.0.1:2380\nname: 1\nlisten-peer-urls: *at\nforce-new-cluster: false\n"
    assert settings_of(text) | {"name": "1"} == settings_of(text)
    assert settings_of(text)["listen-peer-urls"] == "http://10.0.0.1:2380"
    assert settings_of('{\n\t"name": "a",\n\t"x":\t["b", "c"]\n}') == {"name": "a", "x": "b,c"}
    assert changed_file('{"name": "a"}', {"name": "b"}) == '{"name": "b"}'
    lines = [f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 9)}]\n" for n in range(1, 12)]
    with pytest.raises(ValueError, match="too many aliases"):
        load("a0: &a0 {k: v}\n" + "".join(lines))


def test_relative_data_dir_is_resolved_against_the_working_directory() -> None:
    given = read_settings(["etcd", "--data-dir=d", "--name=a"], {}, lambda _: "", "/srv")
    assert given["data-dir"] == "/srv/d"
    assert read_settings(["etcd"], {"ETCD_NAME": "b"}, lambda _: "", "/srv")["data-dir"] == "/srv/b.etcd"


OPENSHIFT = """
spec:
  containers:
  - {name: etcdctl, command: [/bin/bash, -c, trap TERM INT; sleep infinity]}
  - name: etcd
    env: [{name: NODE_IP, value: 10.0.0.1}]
    command: [/bin/sh, -c, "etcdctl member list || true\\nexec nice -n -19 etcd --name=cp-1 --u=$NODE_IP"]
  - {name: etcd-metrics, command: [/bin/sh, -c, exec etcd grpc-proxy start]}
"""


def test_etcd_container_is_found_in_a_multi_container_manifest() -> None:
    assert command_in(OPENSHIFT)[0] == ("etcd", "--name=cp-1", "--u=10.0.0.1")
    events = "spec: {containers: [{name: etcd, command: [etcd, --name=events]}]}"
    api = (
        "spec: {containers: [{name: kube-apiserver, command: [kube-apiserver, --etcd-servers=x]}, {name: b}]}"
    )
    files = {"/m/api.yaml": api, "/m/events.yaml": events, "/m/etcd-pod.yaml": OPENSHIFT}
    read = lambda path: files.get(path, "")  # noqa: E731
    assert find_manifest(files, ["etcd", "--name=cp-1"], read) == "/m/etcd-pod.yaml"
    assert find_manifest(["/m/api.yaml"], (), read) == ""


ANCHORED = """
x: &data /srv
spec:
  containers:
  - name: etcd
    workingDir: *data
    env:
    - {name: IP, value: 10.0.0.1}
    - {name: URL, value: "http://$(IP):2379"}
    - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
    command: [etcd, --name=$(NODE), --listen-client-urls=$(URL), --y=$$(IP)]
"""


def test_manifest_is_parsed_like_the_kubelet() -> None:
    """Covers YAML with anchors, JSON with tabs, and $(VAR) expansion."""
    assert command_in(ANCHORED).argv == (
        "etcd", "--name=$(NODE)", "--listen-client-urls=http://10.0.0.1:2379", "--y=$(IP)"
    )  # fmt: skip
    tabs = '{\n\t"spec": {\n\t\t"containers": [{"name": "etcd", "command": ["etcd", "--name=a"]}]\n\t}\n}\n'
    assert command_in(tabs).argv == ("etcd", "--name=a")


def test_manifest_of_the_running_etcd_manager_pod_is_selected() -> None:
    """In kOps, etcd runs as a child of etcd-manager, and the manifest contains none of etcd's flags."""
    pod = (
        "metadata: {{name: etcd-manager-{0}, namespace: kube-system}}\n"
        "spec: {{containers: [{{name: m, command: [/bin/sh, -c, exec /etcd-manager --cluster-name={0}]}}]}}\n"
    )
    files = {f"/m/etcdmanager-{name}.manifest": pod.format(name) for name in ("events", "main")}
    about = f"/proc/20/cgroup:0::/kubepods/burstable/pod{'1a' * 16}/x\n" + "".join(
        f"pod {path}\n" for path in files
    )
    for name in ("events", "main"):
        text = f"{PROCESS}{about}called kube-system_etcd-manager-{name}-cp-1_{'1a' * 16}\n"
        detected = detect(parse_probe(text), SshHost(), DetectedService(), lambda path: files.get(path, ""))
        assert detected.manifest == f"/m/etcdmanager-{name}.manifest"
        assert "kops update cluster --yes" in detected.refusal(HostAction.UPGRADE)[1]


def test_unit_name_is_escaped_for_its_dbus_path() -> None:
    assert bus_path("etcd@a-b.service") == "etcd_40a_2db_2eservice"
    assert bus_path("3kv") == "_33kv_2eservice"


def test_exec_start_is_parsed_from_unquoted_systemctl_output() -> None:
    """`systemctl show` prints the command without its original quotes."""
    shell = 'GOMAXPROCS=$(nproc) /usr/bin/etcd --name="${N}"'
    text = (
        f"unit ExecStart={{ path=/bin/bash ; argv[]=/bin/bash -c {shell} ; ignore_errors=no ; pid=0 }}\n"
        'unit Environment="N=a b"\n'
    )
    detected = with_unit(DetectedService(unit="etcd.service"), parse_probe(text), lambda _: "")
    assert (detected.binary, detected.member_name) == ("/usr/bin/etcd", "a b")


STOPPED = "unit Id=kv.service\nunit ExecStart={ path=/bin/etcd ; argv[]=/bin/etcd $MORE ; pid=0 }\n"


@pytest.mark.parametrize(
    ("folder", "data"), [("/var/lib/etcd", "/var/lib/etcd/a.etcd"), ("!/srv", "/srv/a.etcd"), ("~", "")]
)
def test_stopped_unit_data_dir_is_based_on_its_working_directory(folder: str, data: str) -> None:
    text = f"{STOPPED}unit WorkingDirectory={folder}\nunit Environment=ETCD_NAME=a\n"
    assert with_unit(DetectedService(unit="kv.service"), parse_probe(text), lambda _: "").data_dir == data


@pytest.mark.parametrize("directory", ["WorkingDirectory=/opt/kv", "WorkingDirectory=~\nunit home=/opt/kv"])
def test_stopped_unit_reads_a_relative_configuration_file_in_its_working_directory(directory: str) -> None:
    text = f"{STOPPED}unit {directory}\nunit Environment=MORE=--config-file=conf.yml\n"
    files = {"/opt/kv/conf.yml": "name: a\n"}
    detected = with_unit(
        DetectedService(unit="kv.service"), parse_probe(text), lambda path: files.get(path, "")
    )
    assert (detected.config_file, detected.data_dir) == ("/opt/kv/conf.yml", "/opt/kv/a.etcd")


def test_environment_files_can_be_glob_patterns() -> None:
    """Matching files are read in order, and the pattern itself is not treated as a file."""
    files = {"/etc/kv/1.env": "ETCD_NAME=a\nMORE='--x=b --y'\n", "/etc/kv/2.env": "ETCD_NAME=b\n"}
    text = (
        f"{STOPPED}unit EnvironmentFiles=/etc/kv/*.env (ignore_errors=no)\nunit EnvironmentFiles=/no/? (x)\n"
    )
    probe = parse_probe(text + "".join(f"unit files of /etc/kv/*.env={path}\n" for path in files))
    detected = with_unit(DetectedService(unit="kv.service"), probe, lambda path: files.get(path, ""))
    assert (detected.member_name, detected.settings["x"]) == ("b", "b")
    assert environment_files(probe.unit) == list(files)


def test_exited_unit_without_etcd_is_started_with_restart() -> None:
    """This happens if the unit starts etcd in the background and etcd is then killed."""
    text = "unit Id=kv.service\nunit ActiveState=active\nunit SubState=exited\nunit LoadState=loaded\n"
    detected = DetectedService(manager=ServiceManager.SYSTEMD, unit="kv.service")
    runs = f"{PROCESS}/proc/20/cgroup:0::/system.slice/kv.service\n"
    states = [describe(parse_probe(text + more), detected, SshHost(), "")[0] for more in ("", runs)]
    assert states == [RunState.STOPPED, RunState.RUNNING]
    host: Any = SimpleNamespace(
        etcd=detected,
        shell=None,
        configured=SshHost(),
        require=lambda _: None,
        unit_property=lambda _: "exited",
    )
    service = ServiceControl(host, cast("Any", None))
    assert service.command("start").command.argv[1] == "restart"


def test_stop_is_refused_for_a_transient_unit() -> None:
    text = f"{PROCESS}{STOPPED}unit FragmentPath=/run/systemd/transient/kv.service\n"
    detected = with_unit(DetectedService(unit="kv.service"), parse_probe(text), lambda _: "")
    assert "systemd-run" in detected.refusal(HostAction.STOP)[0]


@pytest.mark.parametrize("program", ["/usr/local/bin/etcd", ""])
def test_container_wrapper_script_named_etcd_is_detected(program: str) -> None:
    """Kubespray uses this layout. The container has never been seen running, so its paths are unknown."""
    image = "quay.io/coreos/etcd:v3.5.1"
    script = f'#!/bin/bash\n/usr/bin/docker run --env-file=/etc/etcd.env --name=etcd {image} {program} "$@"\n'
    files = {"/usr/local/bin/etcd": script, "/etc/etcd.env": "ETCD_NAME=a\nETCD_DATA_DIR=/var/lib/etcd\n"}
    show = "unit ExecStart={ path=/usr/local/bin/etcd ; argv[]=/usr/local/bin/etcd ; ignore_errors=no }\n"
    probe = parse_probe(f"unit Id=etcd.service\n{show}unit scripts=/usr/local/bin/etcd\n")
    detected = with_unit(DetectedService(unit="etcd.service"), probe, lambda path: files.get(path, ""))
    assert "a container of etcd.service" in detected.refusal(HostAction.CONFIGURE)[0]
    assert (detected.member_name, detected.data_dir) == ("a" if program else "", "")


MAIN, EVENTS = "/m/etcd.yaml", "/m/etcd-events.yaml"
PODS = {
    path: "spec: {containers: [{name: etcd, command: "
    f"[etcd, --name=cp-1, --data-dir=/var/lib/{name}, --listen-client-urls=http://10.0.0.1:{port}]}}]}}\n"
    for path, name, port in ((MAIN, "etcd", 2379), (EVENTS, "etcd-events", 2382))
}


@pytest.mark.parametrize("known", [False, True])
def test_static_pod_of_another_cluster_is_not_mistaken_for_the_member(*, known: bool) -> None:
    """The member's own pod is stopped. This must work whether or not the console has seen it before."""
    read = lambda path: PODS.get(path, "")  # noqa: E731
    flags = "--data-dir=/var/lib/etcd-events\n/proc/20/cmdline:--listen-client-urls=http://10.0.0.1:2382"
    pod = f"{PROCESS}/proc/20/cmdline:{flags}\n/proc/20/cgroup:0::/kubepods/burstable/pod{'1a' * 16}/x\n"
    files = f"manifest aside\npod {EVENTS}\npod {MAIN}\n"
    before = detect(parse_probe(files), SshHost(), DetectedService(), read) if known else DetectedService()
    probe = parse_probe(pod + files)
    exclude_others(probe, SshHost(), before, read)
    detected = detect(probe, SshHost(), before, read)
    assert (detected.manifest, detected.data_dir) == (MAIN, "/var/lib/etcd")
    state, text, pid = describe(probe, detected, SshHost(), "")
    assert (state, pid) == (RunState.STOPPED, None)
    assert "another etcd (pid 20) serves another cluster from /var/lib/etcd-events" in text


def test_single_static_pod_is_used_as_the_member() -> None:
    read = lambda path: PODS.get(path, "")  # noqa: E731
    text = f"{PROCESS}/proc/20/cgroup:0::/kubepods/burstable/pod{'1a' * 16}/x\npod {EVENTS}\n"
    probe = parse_probe(f"{text}/proc/20/cmdline:--listen-client-urls=http://10.0.0.1:2382\n")
    exclude_others(probe, SshHost(), DetectedService(), read)
    assert detect(probe, SshHost(), DetectedService(), read).manifest == EVENTS


def test_container_is_detected_from_cgroup_v1() -> None:
    """On Ubuntu 20.04, the cgroup v2 entry of a container is the cgroup of the runtime itself."""
    trees = f"9:name=systemd:/docker/{ID}", "8:pids:/docker/x", "0::/system.slice/containerd.service"
    detected = found_in("".join(f"/proc/20/cgroup:{line}\n" for line in trees))
    assert (detected.manager, detected.service) == (ServiceManager.SUPERVISED, ID[:12])


def test_stopped_container_is_detected_as_the_service() -> None:
    """The container has never been seen running, and its paths refer to its image."""
    words = "/usr/local/bin/etcd", "--name=a", "--data-dir=/d"
    text = inspected("kv", *words, tool="podman", Id=ID)
    package = listed("etcd", "disabled", "inactive")
    detected = detect(parse_probe(text + package), SshHost(), DetectedService(), lambda _: "")
    assert (detected.manager, detected.service, detected.member_name) == (
        ServiceManager.SUPERVISED,
        ID[:12],
        "a",
    )
    assert (
        detected.data_dir == ""
        and detected.refusal(HostAction.START) == ("", "")
        and detected.refusal(HostAction.CONFIGURE)[0]
    )
    # An enabled unit takes precedence, because it may be the one that runs the container.
    unit = detect(parse_probe(f"{text}{listed('kv', 'enabled')}"), SshHost(), DetectedService(), lambda _: "")
    assert unit.unit == "kv.service"
    two = detect(parse_probe(text + inspected("other", *words)), SshHost(), DetectedService(), lambda _: "")
    assert "several etcd clusters" in two.why


@pytest.mark.parametrize(
    ("command", "account"),
    [
        ("/usr/bin/setpriv --reuid=etcd --regid=staff prlimit --nofile=9 etcd", "etcd"),
        ("nice sudo -u '#998' -- /bin/etcd --name a", "998"),
        ("sudo env -u HOME etcd", ""),
        ("su -s /bin/sh -c 'etcd --name a' store", "store"),
        ("runuser -u store -- etcd", "store"),
        ("sh -c 'cd /; exec gosu store:staff etcd'", "store"),
        ("etcd --name sudo -u store", ""),
    ],
)
def test_account_of_a_command_that_drops_privileges(command, account):
    assert switched_account(shlex.split(command)) == account
