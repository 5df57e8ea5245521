"""Stand-ins for k3s, RKE2 and k0s. They prove nothing about their Kubernetes, joins, resets or timing.

Each is a script that runs a real etcd with the service, files, TLS, ports and log format in the
distribution's source. That of k0s was compared with k0s 1.34.3. The API server only answers /readyz,
whatever the state of etcd.
"""

import contextlib
from collections.abc import Iterator
from dataclasses import dataclass

import yaml

from tests.labs.hosts import kubelet
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.packages import install
from tests.labs.kube.images import name as image_name
from tests.ops.actions.certs.support import DAY, Authority
from tests.support.tools import release

TOKEN = "K10-the-secret-token"
STATE = "/etc/stand-in"
"""Holds what a distribution generates at each start."""
_PRELUDE = r"""#!/bin/bash
# Stands in for @PROGRAM@. It proves nothing about its Kubernetes, joins, resets or timing.
root=@ROOT@ state=/etc/stand-in
child() { exec setpriv --pdeathsig TERM -- "$@"; }
readyz() {
    cd $state
    child openssl s_server -quiet -WWW -accept 127.0.0.1:6443 -cert api.crt -key api.key >/dev/null 2>&1
}
say() { echo "time=\"$(date -u +%FT%TZ)\" level=$1 msg=\"$2\""; }
"""
_K3S = r"""
say info 'Starting k3s v1.33.4+k3s1 (148243c4)'
db=$root/server/db binary=$root/data/current/bin/k3s-server
embedded() { # k3s replaces etcd's main function
    sed -uE -e '/"caller":"etcdmain\//{ /^."level":"fatal"/!d' \
        -e 's/.*"ts":("[^"]*").*"error":"([^"]*)".*/time=\1 level=fatal msg="starting etcd: \2"/; }' >&2
}
if [ -d $db/etcd/member ]; then
    rm -rf $db/etcd-tmp; cp -a $db/etcd $db/etcd-tmp
    NOTIFY_SOCKET= $binary --name=@NAME@ --data-dir=$db/etcd-tmp --force-new-cluster --heartbeat-interval=10 \
        --election-timeout=50 --listen-peer-urls=http://127.0.0.1:2400 \
        --{listen,advertise}-client-urls=http://127.0.0.1:2399 2> >(embedded) &
    until /opt/etcd/etcdctl --endpoints=127.0.0.1:2399 --dial-timeout=300ms endpoint health &>/dev/null; do
        kill -0 $! 2>/dev/null || exit 1
    done
    kill $!; wait $!; rm -rf $db/etcd-tmp
fi
mkdir -p -m 700 $db/etcd; cp $state/config $db/etcd/config
pgrep -x containerd-shim >/dev/null || setsid $state/containerd-shim infinity &>/dev/null &
readyz &
child sh -c 'while sleep 0.2; do
    for _ in $(seq 50); do echo "I0102 03:04:05.678901      77 controller.go:1] \"Syncing\""; done
done' &
cd $root/server
ETCD_CONFIG_FILE=$db/etcd/config exec -a "$0 server" $binary 2> >(embedded)
"""
_RKE2 = r"""
say info 'Starting rke2 v1.33.4+rke2r1'
mkdir -p $root/server/db/etcd $root/agent/{logs,pod-manifests}
cp $state/config $root/server/db/etcd/config; cp $state/*.yaml $root/agent/pod-manifests
sh /usr/local/lib/before-kubelet
: >$root/agent/logs/containerd.log
child containerd &>>$root/agent/logs/containerd.log &
# The kubelet exits if the CRI server is not ready, which takes longer than containerd's own API.
until grep -q 'Start streaming server' $root/agent/logs/containerd.log; do sleep 0.1; done
if [ -e /root/images.tar ]; then ctr -n k8s.io images import --no-unpack /root/images.tar; fi
rm -f /root/images.tar
child kubelet --config=$root/agent/etc/kubelet.conf --pod-manifest-path=$root/agent/pod-manifests \
    &>>$root/agent/logs/kubelet.log &
readyz &
until sh $state/etcdctl endpoint health &>/dev/null; do sleep 1; done
say info 'rke2 is up and running'; systemd-notify --ready
wait
"""
_K0S = r"""
wrap() {
    sed -u 's/["\\]/\\&/g' | while IFS= read -r line; do
        printf 'time="%(%F %T)T" level=info msg="%s" component=%s stream=stderr\n' -1 "$line" "$1"
    done
}
echo 'I0102 03:04:05.678901     101 leaderelection.go:257] attempting to acquire leader lease'
export -f child readyz; export state
$root/bin/kube-apiserver -c 'readyz & while sleep 0.2; do seq -f "I0102 03:04:05.6 7 a.go:1] %g" 20; done' \
    --etcd-servers=https://127.0.0.1:2379 &> >(wrap kube-apiserver) & api=$!
trap 'kill $api $etcd; wait $etcd; exit 0' TERM
while :; do
    setpriv --reuid=etcd --regid=0 --clear-groups $root/bin/etcd $(cat $state/flags) &> >(wrap etcd) & etcd=$!
    wait $etcd
    echo "$(say error "Process terminated unexpectedly: exit status $?") component=etcd"
    sleep 5 & wait $!
done
"""
_UNIT = """\
[Service]
Type=notify
NotifyAccess=all
EnvironmentFile=-/etc/systemd/system/%N.service.env
KillMode=process
Delegate=yes
TimeoutStartSec=0
Restart=always
RestartSec=5s
ExecStart=/usr/local/bin/{program} \\
    {arguments} \\

[Install]
WantedBy=multi-user.target
"""
_K0S_UNIT = """\
[Service]
StartLimitInterval=5
StartLimitBurst=10
ExecStart=/usr/local/bin/k0s {arguments}
KillMode=process
Delegate=yes
TimeoutStartSec=0
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
"""
_OPENRC = """\
#!/sbin/openrc-run
supervisor=supervise-daemon
name={service}
command="/usr/local/bin/{program}"
command_args="{arguments}
    >>/var/log/{service}.log 2>&1"
output_log=/var/log/{service}.log
error_log=/var/log/{service}.log
pidfile="/var/run/{service}.pid"
respawn_delay=5
respawn_max=0
"""
_ETCD_IMAGE, _BUSYBOX = "docker.io/rancher/hardened-etcd:v3.6.7-k3s1", "localhost/busybox:latest"
_API_SERVER = (
    "cp /bin/busybox /kube-apiserver; exec -a awk /kube-apiserver 'BEGIN { while (1) system(\"sleep 1\") }' "
    "--etcd-servers=https://127.0.0.1:2379"
)


@dataclass(frozen=True)
class StandIn:
    program: str
    service: str
    root: str
    is_openrc: bool = False

    @property
    def etcd_dir(self) -> str:
        return f"{self.root}/etcd" if self.program == "k0s" else f"{self.root}/server/db/etcd"

    def control(self, verb: str) -> tuple[str, ...]:
        if self.is_openrc:
            return "rc-service", self.service, verb
        return "systemctl", verb, *["--no-block"] * (verb == "start"), self.service


K3S = StandIn("k3s", "k3s-shop", "/srv/k3s")
K3S_OPENRC = StandIn("k3s", "k3s", "/var/lib/rancher/k3s", is_openrc=True)
RKE2 = StandIn("rke2", "rke2-server", "/srv/cluster")
K0S = StandIn("k0s", "k0scontroller", "/srv/k0s")


class DistributionCluster(LabCluster):
    """Three servers of a distribution. Clients and peers have separate CAs, except on k0s."""

    def __init__(self, lab: Lab, stand_in: StandIn) -> None:
        super().__init__(lab, ("unit",) * 3)
        self.stand_in, self._is_k0s, root = stand_in, stand_in.program == "k0s", stand_in.root
        self._ca = Authority()
        self._peer_ca = self._ca if self._is_k0s else Authority("etcd-peer-ca")
        stems = ("server-ca", "server-client", "peer-ca", "peer-server-client", "client")
        self._stems = [f"{root}/server/tls/etcd/{stem}" for stem in stems]
        if self._is_k0s:
            stems = ("etcd/ca", "etcd/server", "etcd/ca", "etcd/peer", "apiserver-etcd-client")
            self._stems = [f"{root}/pki/{stem}" for stem in stems]

    def member_name(self, machine: Machine) -> str:
        return machine.name if self._is_k0s else f"{machine.name}-5f3a09c{machine.name[-1]}"

    def etcdctl(self, machine: Machine, *args: str) -> str:
        return machine.run("sh", f"{STATE}/etcdctl", *args)

    def _config(self, machine: Machine) -> dict[str, object]:
        peer, local = f"https://{machine.address}:2380", "https://127.0.0.1:2379"
        client = local if self._is_k0s else f"https://{machine.address}:2379"
        initial = (f"{self.member_name(own)}=https://{own.address}:2380" for own in self.lab.nodes)
        config: dict[str, object] = {
            "name": self.member_name(machine), "data-dir": self.stand_in.etcd_dir,
            "advertise-client-urls": client, "listen-client-urls": ",".join(dict.fromkeys((local, client))),
            "initial-advertise-peer-urls": peer, "listen-peer-urls": peer,
            "initial-cluster": ",".join(initial), "quota-backend-bytes": 1 << 30,
        }  # fmt: skip
        for side, (ca, pair) in {"client": self._stems[:2], "peer": self._stems[2:4]}.items():
            files = {"trusted-ca-file": f"{ca}.crt", "cert-file": f"{pair}.crt", "key-file": f"{pair}.key"}
            tls = {**files, "client-cert-auth": True}
            if self._is_k0s:
                config |= {f"peer-{name}" if side == "peer" else name: value for name, value in tls.items()}
            else:
                config[f"{side}-transport-security"] = tls
        ports = {
            "listen-metrics-urls": "http://127.0.0.1:2381",
            "listen-client-http-urls": "https://127.0.0.1:2382",
        }
        return config if self._is_k0s else config | ports

    def _lay(self, machine: Machine) -> None:
        own, config = self.stand_in, self._config(machine)
        ca, server, peer_ca, peer, client = self._stems
        files = {f"{ca}.crt": self._ca.cert, f"{peer_ca}.crt": self._peer_ca.cert}
        for stem in (server, peer, client, f"{STATE}/api"):
            issuer, names = self._peer_ca if stem == peer else self._ca, ["127.0.0.1", machine.address]
            if self._is_k0s:
                names = [machine.address] if stem == peer else ["localhost", "127.0.0.1"]
            files[f"{stem}.crt"], files[f"{stem}.key"] = issuer.issue("etcd", names, 365 * DAY)
        tls = f"--cacert={ca}.crt --cert={client}.crt --key={client}.key"
        files[f"{STATE}/etcdctl"] = f'exec /opt/etcd/etcdctl --endpoints=https://127.0.0.1:2379 {tls} "$@"'
        files[f"{STATE}/readyz"] = "ok"
        files[f"{STATE}/config"] = yaml.safe_dump(config)
        files[f"{STATE}/flags"] = " ".join(f"--{name}={value}" for name, value in config.items())
        text = _PRELUDE + {"k3s": _K3S, "rke2": _RKE2, "k0s": _K0S}[own.program]
        for word, value in (("PROGRAM", own.program), ("ROOT", own.root), ("NAME", config["name"])):
            text = text.replace(f"@{word}@", str(value))
        files[f"/usr/local/bin/{own.program}"] = text
        for path, content in (files | self._service(machine)).items():
            (machine.root / path[1:]).parent.mkdir(parents=True, exist_ok=True)
            machine.write(path, content, 0o600 if path.endswith((".key", "token", ".env")) else 0o755)
        if own.program == "rke2":
            self._lay_pods(machine)
        binaries = f"{own.root}/bin" if self._is_k0s else f"{own.root}/data/current/bin"
        prepare = f"mkdir -p {binaries}; cp /bin/sleep {STATE}/containerd-shim; cd {binaries}; "
        if self._is_k0s:
            prepare += "cp /opt/etcd/etcd .; cp /bin/bash kube-apiserver; install -d -m 700 -o etcd ../etcd; "
            prepare += "chown -R etcd ../pki/etcd"
        else:
            prepare += f"ln -s /opt/etcd/etcd k3s-server; chmod 700 {own.root}/server"
        machine.run("sh", "-ec", prepare)

    def _service(self, machine: Machine) -> dict[str, str]:
        """Return the service and its configuration. k3s has its data directory in a drop-in file."""
        own, first, folder = self.stand_in, self.lab.nodes[0], f"/etc/rancher/{self.stand_in.program}"
        if self._is_k0s:
            arguments = f"controller --data-dir={own.root}" + " --token-file=/etc/k0s/token" * (
                machine != first
            )
            etcd = {"spec": {"storage": {"type": "etcd", "etcd": {"peerAddress": machine.address}}}}
            files = {"/etc/k0s/k0s.yaml": yaml.safe_dump(etcd)}
        else:
            arguments = (
                f"server '--token' '{TOKEN}' '--tls-san' 'shop.example'" if own.program == "k3s" else "server"
            )
            port = 6443 if own.program == "k3s" else 9345
            join = "cluster-init: true" if machine == first else f"server: https://{first.address}:{port}"
            files = {f"{folder}/config.yaml": f"{join}\n", f"{own.root}/server/token": TOKEN}
            if not own.root.startswith("/var/lib/"):
                files[f"{folder}/config.yaml.d/50-disk.yaml"] = f"data-dir: {own.root}\n"
        if own.is_openrc:
            install(machine, "openrc")
            script = _OPENRC.format(service=own.service, program=own.program, arguments=arguments)
            return files | {f"/etc/init.d/{own.service}": script, "/run/openrc/softlevel": "default"}
        unit = (_K0S_UNIT if self._is_k0s else _UNIT).format(program=own.program, arguments=arguments)
        return files | {f"/etc/systemd/system/{own.service}.service": unit}

    def _lay_pods(self, machine: Machine) -> None:
        root, data = self.stand_in.root, self.stand_in.etcd_dir
        images = {_ETCD_IMAGE: image_name(release(), shell=False), _BUSYBOX: _BUSYBOX}
        kubelet.put(machine, f"{root}/agent/etc/kubelet.conf", "", images, "--pod-manifest-path")
        machine.run("sh", "-c", "rm -r /etc/systemd/system/kubelet.service*")
        mounted = {"dir0": data, "dir1": f"{root}/server/tls/etcd"}
        etcd = {
            "image": f"index.{_ETCD_IMAGE}", "command": ["etcd"], "args": [f"--config-file={data}/config"],
            "volumeMounts": [{"name": name, "mountPath": path} for name, path in mounted.items()],
        }  # fmt: skip
        api_server = {"image": _BUSYBOX, "command": ["sh", "-c", _API_SERVER]}
        for digit, (name, container) in enumerate({"etcd": etcd, "kube-apiserver": api_server}.items()):
            about = {"name": name, "namespace": "kube-system", "uid": f"{digit}a" * 16}
            spec = {
                "containers": [{"name": name, "imagePullPolicy": "Never", **container}], "hostNetwork": True,
                "volumes": [{"name": name, "hostPath": {"path": path}} for name, path in mounted.items()],
            }  # fmt: skip
            annotations = {"annotations": {"etcd.k3s.io/initial": "{}"}} if name == "etcd" else {}
            pod = {"apiVersion": "v1", "kind": "Pod", "metadata": about | annotations, "spec": spec}
            machine.write(f"{STATE}/{name}.yaml", yaml.safe_dump(pod))

    def _start(self, machine: Machine) -> None:
        own = self.stand_in
        if own.is_openrc:
            # OpenRC did not boot this machine, so its state directories are missing.
            states = "daemons exclusive failed inactive options scheduled started starting stopping tmp"
            machine.run(
                "mkdir", "-p", "/etc/runlevels/default", *(f"/run/openrc/{s}" for s in states.split())
            )
            machine.run("rc-update", "add", own.service, "default")
        else:
            machine.run("sh", "-c", f"systemctl daemon-reload; systemctl enable -q {own.service}")
        machine.run(*own.control("start"))

    def down(self) -> None:
        own = self.stand_in
        stop, pods = " ".join(own.control("stop")), f"systemctl start containerd; {kubelet.END}"
        script = f"""
            {stop}; systemctl disable -q {own.service}; {pods if own.program == "rke2" else ""}
            rm -rf {own.root} {STATE} /etc/rancher /etc/k0s /usr/local/bin/{own.program} /run/openrc \\
                /etc/systemd/system/{own.service}.service* /etc/init.d/{own.service} \\
                /etc/runlevels/*/{own.service}
        """
        for machine in self.lab.nodes:
            machine.run("sh", "-c", script, check=False)
            self.clear(machine)


@contextlib.contextmanager
def running(lab: Lab, stand_in: StandIn) -> Iterator[DistributionCluster]:
    cluster = DistributionCluster(lab, stand_in)
    try:
        cluster.up()
        yield cluster
    finally:
        cluster.down()
