"""A kubeadm-style etcd static pod for the Kubernetes lab."""

import json
from pathlib import Path
from typing import Any

from tests.labs.kube import settings
from tests.support.etcd import TlsFiles

CERTS = "/etc/kubernetes/pki/etcd"


def static_etcd(name: str, port: int, host: str, pki: Path, image: str) -> dict[str, Any]:
    """Return a static pod like kubeadm's, but on other ports, because it shares the host with the tests.

    It becomes ready as soon as etcd is healthy, sooner than with kubeadm's own probes.
    """
    own, peer = f"https://{host}", f"http://127.0.0.1:{port + 1}"
    flags = {
        "name": "kubelab",
        "data-dir": "/var/lib/etcd",
        "advertise-client-urls": f"{own}:{port}",
        "listen-client-urls": f"https://127.0.0.1:{port},{own}:{port}",
        "listen-peer-urls": peer,
        "initial-advertise-peer-urls": peer,
        "initial-cluster": f"kubelab={peer}",
        "client-cert-auth": "true",
        "cert-file": f"{CERTS}/server.crt",
        "key-file": f"{CERTS}/server.key",
        "trusted-ca-file": f"{CERTS}/ca.crt",
    }
    files = {"cacert": "ca.crt", "cert": "server.crt", "key": "server.key"}
    way_in = [f"--{flag}={CERTS}/{file}" for flag, file in files.items()]
    healthy = ["etcdctl", f"--endpoints=https://127.0.0.1:{port}", *way_in, "endpoint", "health"]
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            "name": name,
            "namespace": "kube-system",
            "labels": {"component": "etcd", "tier": "control-plane"},
        },
        "spec": {
            "hostNetwork": True,
            "terminationGracePeriodSeconds": 2,
            "containers": [
                {
                    "name": "etcd",
                    "image": image,
                    "imagePullPolicy": "IfNotPresent",
                    "command": ["etcd", *(f"--{name}={value}" for name, value in flags.items())],
                    "readinessProbe": {
                        "exec": {"command": healthy},
                        "periodSeconds": 1,
                        "timeoutSeconds": 10,
                    },
                    "volumeMounts": [
                        {"name": "certs", "mountPath": CERTS},
                        {"name": "data", "mountPath": "/var/lib/etcd"},
                    ],
                }
            ],
            "volumes": [
                {"name": "certs", "hostPath": {"path": str(pki)}},
                {"name": "data", "emptyDir": {}},
            ],
        },
    }


def as_kubeadm_names(made: TlsFiles) -> Path:
    """Copy the certificates to kubeadm's file names and return their directory."""
    pki = made.ca.parent
    for name, source in (
        ("ca.crt", made.ca),
        ("server.crt", made.server_cert),
        ("server.key", made.server_key),
        ("healthcheck-client.crt", made.client_cert),
        ("healthcheck-client.key", made.client_key),
    ):
        (pki / name).write_bytes(source.read_bytes())
    return pki


def start(pod: dict[str, Any]) -> Path:
    """Run a static pod on the lab's kubelet. Deleting the returned file stops it."""
    folder, name = settings.from_environment().static_pods, pod["metadata"]["name"]
    # Write atomically, because the kubelet reads a new file immediately.
    part = folder / f".{name}.yaml"
    part.write_text(json.dumps(pod))
    return part.rename(folder / f"{name}.yaml")
