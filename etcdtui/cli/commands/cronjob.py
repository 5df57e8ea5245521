"""``render cronjob``: a CronJob that saves snapshots to object storage.

It needs no Kubernetes permissions.
"""

import argparse
import re
from collections.abc import Mapping
from typing import Any

import etcdtui
from etcdtui.cli.output.printing import manifests
from etcdtui.cli.session import running
from etcdtui.cli.target import by_name, read_config, settings_for, terminal_prompter
from etcdtui.config.profiles import ClientProfile, Config, EndpointsProfile, Profile, TlsPaths
from etcdtui.config.remote import KubeProfile
from etcdtui.config.writer import as_yaml
from etcdtui.errors import UsageError
from etcdtui.ops.shared.backups.address import is_address
from etcdtui.providers.factory import open_provider
from etcdtui.providers.kube.connection.kubeconfig import kubectl_for
from etcdtui.providers.machine import MACHINE_ID_VARIABLE
from etcdtui.suggestions import CURRENT_CONTEXT

_KUBEADM = "/etc/kubernetes/pki/etcd"
"""kubeadm's directory for etcd certificates on a node. Only root can read the keys."""
_KUBEADM_FILES = ("ca.crt", "healthcheck-client.crt", "healthcheck-client.key")
_HOME = "/home/etcdtui"
_SETTINGS = "/etc/etcdtui"
_TLS = "/etc/etcdtui-tls"
_LOGIN = "/etc/etcdtui-login"
_IDENTITY = (
    {"name": "NAMESPACE", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}},
    {
        "name": "KUBERNETES_CA",
        "valueFrom": {"configMapKeyRef": {"name": "kube-root-ca.crt", "key": "ca.crt"}},
    },
    {"name": MACHINE_ID_VARIABLE, "value": "$(NAMESPACE) $(KUBERNETES_CA)"},
)
"""Lets retention recognize the job's own snapshots, even if these manifests are applied in several places."""
_DAILY = "0 3 * * *"
_ETCD_TIMEOUT = 30
"""etcd request timeout in seconds. It is generous because the job is unattended and its node may be busy."""


def render(args: argparse.Namespace) -> str:
    """Return the manifests.

    Raises UsageError if the profile has no object storage or its members run on hosts.
    """
    config = read_config(args)
    profile = by_name(args.name, config)
    if not is_address(profile.snapshots.to):
        hint = "such as snapshots: {to: s3://bucket/prod/, keep: 14, every: 6h}"
        raise UsageError(f"profile {profile.name}: snapshots.to is not an object storage URL", hint)
    if not isinstance(profile, KubeProfile | EndpointsProfile):
        hint = "run `etcdtui record` as a service, see docs/record.md"
        raise UsageError(f"profile {profile.name}: its members run on hosts, not in Kubernetes", hint)
    name = f"etcdtui-{re.sub(r'[^a-z0-9]+', '-', profile.name.lower()).strip('-')}"[:40].rstrip("-")
    static = isinstance(profile, KubeProfile) and profile.static_pods
    endpoints = ["https://127.0.0.1:2379"] if static else _endpoints(args, config, profile)
    secret = profile.tls_secret if isinstance(profile, KubeProfile) else ""
    settings = _settings(profile, endpoints, has_tls=static or bool(secret or profile.tls))
    volumes: dict[str, Any] = {_SETTINGS: {"configMap": {"name": name}}, _HOME: {"emptyDir": {}}}
    if static:
        volumes[_TLS] = {"hostPath": {"path": _KUBEADM, "type": "Directory"}}
    elif secret or profile.tls:
        volumes[_TLS] = {"secret": {"secretName": secret or f"{name}-tls", "defaultMode": 0o440}}
    if profile.user:
        volumes[_LOGIN] = {"secret": {"secretName": f"{name}-login", "defaultMode": 0o440}}
    metadata: dict[str, Any] = {"name": name}
    if static:
        metadata["namespace"] = "kube-system"
    elif isinstance(profile, KubeProfile) and profile.namespace:
        metadata["namespace"] = profile.namespace
    objects: tuple[dict[str, Any], ...] = (
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata,
         "automountServiceAccountToken": False},
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata,
         "data": {"config.yaml": as_yaml({"profiles": {profile.name: settings}})}},
        _cronjob(metadata, profile, _pod(name, profile.name, args.image, volumes, static=static)),
    )  # fmt: skip
    notes = _notes(name, metadata.get("namespace", ""), profile, own_tls=bool(profile.tls) and not secret)
    return "".join(f"# {line}\n" for line in notes) + manifests(objects)


def _endpoints(args: argparse.Namespace, config: Config, profile: Profile) -> list[str]:
    """Return the profile's client URLs, or else the URLs that the members advertise."""
    if isinstance(profile, EndpointsProfile):
        return list(profile.endpoints)
    provider = open_provider(profile, prompter=terminal_prompter())
    settings = settings_for(args, config, profile)
    with running(provider, profile, settings) as session:
        state = session.settled()
    if not (urls := [url for member in state.members for url in member.client_urls[:1]]):
        raise UsageError(f"profile {profile.name}: cannot get the members' addresses: no member responds")
    return urls


def _settings(profile: ClientProfile, endpoints: list[str], *, has_tls: bool) -> dict[str, Any]:
    """Return the profile that the job uses."""
    settings: dict[str, Any] = {"kind": "endpoints", "read_only": True, "endpoints": endpoints}
    if has_tls:
        static = isinstance(profile, KubeProfile) and profile.static_pods
        names = _KUBEADM_FILES if static else ("ca.crt", "tls.crt", "tls.key")
        settings["tls"] = {
            key: f"{_TLS}/{name}" for key, name in zip(("ca", "cert", "key"), names, strict=True)
        }
        if profile.tls is not None and profile.tls.server_name:
            settings["tls"]["server_name"] = profile.tls.server_name
    if profile.user:
        settings |= {"user": profile.user, "password_file": f"{_LOGIN}/password"}
    snapshots = profile.snapshots
    settings["snapshots"] = {"to": snapshots.to} | {
        key: value for key, value in (("keep", snapshots.keep), ("recipient", snapshots.recipient)) if value
    }
    return settings


def _pod(name: str, profile: str, image: str, volumes: Mapping[str, Any], *, static: bool) -> dict[str, Any]:
    names = {_SETTINGS: "settings", _HOME: "home", _TLS: "tls", _LOGIN: "login"}
    mounts = [{"name": names[path], "mountPath": path} for path in volumes if not (static and path == _TLS)]
    if static:
        # Mount only the health check client's files, not the other keys in that directory.
        mounts += [
            {"name": names[_TLS], "mountPath": f"{_TLS}/{file}", "subPath": file} for file in _KUBEADM_FILES
        ]
    file = f"{_SETTINGS}/config.yaml"
    container = {
        "name": "etcdtui",
        "image": image or f"etcdtui:{etcdtui.__version__}",
        "args": ["snapshot", "save", profile, "--config", file, f"--timeout={_ETCD_TIMEOUT}"],
        "env": [{"name": "HOME", "value": _HOME}, *_IDENTITY],
        "envFrom": [{"secretRef": {"name": f"{name}-storage", "optional": True}}],
        "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"memory": "512Mi"}},
        "securityContext": {
            "allowPrivilegeEscalation": False,
            "readOnlyRootFilesystem": True,
            "capabilities": {"drop": ["ALL"]},
        },
        "volumeMounts": [
            mount if mount["mountPath"] == _HOME else {**mount, "readOnly": True} for mount in mounts
        ],
    }
    user = {"runAsUser": 0} if static else {"runAsNonRoot": True, "runAsUser": 1000, "fsGroup": 1000}
    pod: dict[str, Any] = {
        "serviceAccountName": name,
        "automountServiceAccountToken": False,
        "restartPolicy": "Never",
        "securityContext": {**user, "seccompProfile": {"type": "RuntimeDefault"}},
    }
    if static:
        node = "node-role.kubernetes.io/control-plane"
        pod |= {"hostNetwork": True, "nodeSelector": {node: ""}}
        pod["tolerations"] = [{"key": node, "operator": "Exists", "effect": "NoSchedule"}]
    return pod | {
        "containers": [container],
        "volumes": [{"name": names[path]} | source for path, source in volumes.items()],
    }


def _cronjob(metadata: Mapping[str, Any], profile: Profile, pod: Mapping[str, Any]) -> dict[str, Any]:
    job = {"backoffLimit": 2, "activeDeadlineSeconds": 7200, "template": {"spec": pod}}
    spec = {
        "schedule": schedule(profile.snapshots.every),
        "concurrencyPolicy": "Forbid",
        "successfulJobsHistoryLimit": 1,
        "failedJobsHistoryLimit": 3,
        "jobTemplate": {"spec": job},
    }
    return {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": metadata, "spec": spec}


def schedule(every: float) -> str:
    """Convert an interval to a cron schedule, rounding down to a divisor of an hour or a day."""
    minutes = int(every // 60)
    if not minutes or minutes >= 1440:
        return _DAILY
    if minutes < 60:
        return f"*/{max(n for n in (1, 2, 3, 4, 5, 6, 10, 12, 15, 20, 30) if n <= minutes)} * * * *"
    return f"0 */{max(n for n in (1, 2, 3, 4, 6, 8, 12) if n <= minutes // 60)} * * *"


def _notes(name: str, namespace: str, profile: ClientProfile, *, own_tls: bool) -> list[str]:
    """Return comment lines that list the job's prerequisites."""
    kubectl = CURRENT_CONTEXT
    if isinstance(profile, KubeProfile):
        kubectl = kubectl_for(profile.context, profile.kubeconfig)
    create = kubectl.line("create", "secret", "generic", namespace=namespace)
    has, way = {
        "s3": (
            "AWS_ACCESS_KEY_ID=..., AWS_SECRET_ACCESS_KEY=... and, if not Amazon's, AWS_ENDPOINT_URL=...",
            "env-file=",
        ),
        "gs": ("the key of a service account, as JSON", "file=GOOGLE_SERVICE_ACCOUNT_KEY="),
        "az": ("AZURE_STORAGE_ACCOUNT=... and AZURE_STORAGE_KEY=...", "env-file="),
    }[profile.snapshots.to[:2]]
    notes = [
        "The image is built from packaging/Dockerfile.",
        f"Storage credentials, unless the ServiceAccount has a cloud IAM role. FILE contains {has}:",
        f"  {create} {name}-storage --from-{way}FILE",
    ]
    if own_tls:
        tls = profile.tls or TlsPaths()
        files = (("ca.crt", tls.ca), ("tls.crt", tls.cert), ("tls.key", tls.key))
        listed = " ".join(f"--from-file={key}={path}" for key, path in files if path is not None)
        notes += ["The client certificate:", f"  {create} {name}-tls {listed}"]
    if profile.user:
        notes += ["The etcd password:", f"  {create} {name}-login --from-file=password=FILE"]
    return notes
