"""An imitation of OpenShift's static pod under a real kubelet. It proves nothing about its operator."""

from collections.abc import Mapping
from functools import partial

from tests.labs.hosts import kubelet
from tests.labs.hosts.layouts import Layout
from tests.labs.kube.images import name
from tests.support.tools import release

_BUSYBOX = "localhost/busybox:latest"
_NEIGHBOR = f"""\
apiVersion: v1
kind: Pod
metadata: {{name: kube-apiserver, namespace: kube-system}}
spec:
  containers:
  - name: kube-apiserver
    image: {_BUSYBOX}
    imagePullPolicy: Never
    command: [sh, -c, exec sleep 7004, kube-apiserver, --etcd-servers=https://127.0.0.1:2379]
  hostNetwork: true
"""
"""Another pod in the same directory, which must keep running. It only imitates kube-apiserver."""


def _static_pod(
    *,
    called: str,
    manifest: str,
    text: str,
    config_file: str,
    data: str,
    image: str,
    refused: Mapping[str, str],
) -> Layout:
    folder = manifest.rpartition("/")[0]
    names = {image: name(release()), _BUSYBOX: _BUSYBOX}
    neighbor = {f"{folder}/kube-apiserver.yaml": _NEIGHBOR}
    return Layout(
        name=called, shown=f"static pod {manifest}", data=data, refused=refused,
        prepare=partial(kubelet.put, config_file=config_file, folder=folder, names=names),
        files={manifest: text.replace("IMAGE", image), **neighbor},
        start=kubelet.START,
        end=f"{kubelet.END} rm -rf {folder} {config_file}",
    )  # fmt: skip


OPENSHIFT = _static_pod(
    called="openshift",
    manifest="/etc/kubernetes/manifests/etcd-pod.yaml",
    config_file="/etc/kubernetes/kubelet.conf",
    data="/var/lib/etcd",
    image="quay.io/openshift-release-dev/ocp-v4.0-art-dev:etcd",
    refused=dict.fromkeys(["upgrade", "replace", "remove"], "OpenShift"),
    text="""\
apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: openshift-etcd
  labels: {app: etcd, etcd: "true", k8s-app: etcd, revision: "7"}
spec:
  containers:
  - name: etcdctl
    image: IMAGE
    imagePullPolicy: IfNotPresent
    command: [/bin/sh, -c, "trap TERM INT; sleep infinity & wait"]
    volumeMounts: [{mountPath: /var/lib/etcd, name: data-dir}]
  - name: etcd
    image: IMAGE
    imagePullPolicy: IfNotPresent
    command:
    - /bin/sh
    - -c
    - |
      #!/bin/sh
      set -eu
      # See https://etcd.io/docs/v3.4/tuning/ for why we use ionice
      exec ionice -c2 -n0 etcd FLAGS
    volumeMounts: [{mountPath: /var/lib/etcd, name: data-dir}]
  - name: etcd-metrics
    image: IMAGE
    imagePullPolicy: IfNotPresent
    command:
    - /bin/sh
    - -c
    - |
      exec etcd grpc-proxy start --endpoints=http://127.0.0.1:2379 --listen-addr=127.0.0.1:9977 \\
        --metrics-addr=http://127.0.0.1:9979
  hostNetwork: true
  priorityClassName: system-node-critical
  volumes:
  - hostPath: {path: /var/lib/etcd}
    name: data-dir
""",
)
