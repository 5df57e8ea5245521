"""Finds the Secrets and ConfigMaps from which a pod's TLS files are mounted."""

import base64
import posixpath
import time

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, GuardRefused, NodeError, ProviderError
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.layout import PublicFile, TlsLayout, own_paths
from etcdtui.providers.certs.parse import describe, load, pem, public_key_of, public_pem
from etcdtui.providers.kube.statefulset.observe.resources import Json, mount_at, sources_at
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.node_config import read_config
from etcdtui.providers.kube.statefulset.settings.secret_tls import tls_in_secret, without_backups
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile, tls_paths
from etcdtui.suggestions import Command

REFRESH_INTERVAL = 2.0


def read_layout(provider: KubeProviderBase, node: str, client_secret: str) -> TlsLayout:
    """See `Inspector.tls_layout`. The paths are ``secret/NAME/KEY`` and ``configmap/NAME/KEY``."""
    reader = provider.reader()
    config = read_config(provider, node)
    statefulset = reader.api.get(reader.set_path)
    objects = dict[str, Json]()

    def data_of(source: str) -> Json:
        if source not in objects:
            kind, name = source.split("/")
            objects[source] = reader.api.get(f"{reader.core}/{kind}s/{name}")
        return without_backups(objects[source].get("data") or {})

    def content_of(source: str, key: str) -> bytes:
        text = data_of(source)[key]
        return base64.b64decode(text) if source.startswith("secret/") else text.encode()

    def locate(setting: str, path: str) -> tuple[str, str]:
        sources = _sources(statefulset, posixpath.normpath(path))
        source, key = next(((source, key) for source, key in sources if key in data_of(source)), ("", ""))
        if not source:
            raise NodeError(
                f"{node}: {setting} {sanitize(path, 200)} is not mounted from a Secret or ConfigMap"
            )
        return source, key

    paths = {setting: "/".join(locate(setting, path)) for setting, path in own_paths(config).items()}
    client_data = data_of(f"secret/{client_secret}") if client_secret else {}

    files = {}
    refusal = None
    for source, content in objects.items():
        annotations = content["metadata"].get("annotations") or {}
        if certificate := annotations.get("cert-manager.io/certificate-name"):
            command = f"cmctl renew -n {reader.namespace} {sanitize(certificate)}"
            refusal = CannotPlan(f"cert-manager manages {source}", f"run `{command}`")
        for key in data_of(source):
            data = content_of(source, key)
            files[f"{source}/{key}"] = PublicFile(pem(*load(data)), public_key_of(data).pem)

    client_files = {path: file for path, file in files.items() if path.startswith(f"secret/{client_secret}/")}
    chain = load(tls_in_secret(client_data, f"Secret {client_secret}").cert) if client_data else []
    certs = [path for path, file in client_files.items() if chain and load(file.certificates) == chain]
    keys = [path for path, file in client_files.items() if chain and file.public_key == public_pem(chain[0])]
    cas = []
    for path, file in client_files.items():
        certificates = load(file.certificates)
        if certificates and describe(certificates[0]).is_ca:
            cas.append(path)

    mounted = dict(config.files)
    for setting, path in tls_paths(config.settings).items():
        with suppress(GuardRefused, ProviderError):
            data = content_of(*locate(setting, path))
            mounted[setting] = public_key_of(data) if FILE_KINDS[setting] == "key" else TlsFile(data)

    config = NodeConfig(config.settings, mounted)
    clients = tuple(zip(certs, keys, strict=False))
    return TlsLayout(config, paths, files, clients, tuple(cas), is_shared=True, refusal=refusal)


def _sources(statefulset: Json, path: str) -> list[tuple[str, str]]:
    """Like `sources_at`. Raises CannotPlan if the kubelet does not update the file."""
    mount = mount_at(statefulset, path)
    if mount.get("subPath") or mount.get("subPathExpr"):
        raise CannotPlan(
            f"{sanitize(path, 200)} is mounted with subPath, so running pods would never see a new file",
            "mount the whole volume, or update the Secret yourself and restart the pods",
            command=Command("rolling-restart"),
        )
    return sources_at(statefulset, path)


def refresh_mounts(provider: KubeProviderBase, node: str) -> None:
    """Annotate a pod. The kubelet then updates its volumes at once, instead of within a minute or two."""
    reader = provider.reader()
    annotations = {"etcdtui/mounts-refreshed": str(int(time.time() // REFRESH_INTERVAL))}
    with suppress(ProviderError):
        reader.api.patch(f"{reader.core}/pods/{node}", {"metadata": {"annotations": annotations}})
