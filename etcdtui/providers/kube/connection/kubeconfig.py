"""Reads contexts, API server addresses and credentials from the kubeconfig, the same way as kubectl."""

import os
import re
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlsplit

lazy from kubernetes.client import Configuration

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.etcd.sockets import IoTasks
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.access import Access, KubeContext
from etcdtui.providers.kube.connection.login import ca_file, log_in
from etcdtui.providers.kube.connection.proxy import set_proxy
from etcdtui.providers.kube.connection.stanzas import Stanza, Stanzas, read_stanzas, text_of
from etcdtui.suggestions import Kubectl
from etcdtui.user_files import user_path

IN_CLUSTER = "in-cluster"
SERVICE_ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")


def open_access(
    context: str = "",
    kubeconfig: Path | None = None,
    *,
    keys: Path,
    environ: Mapping[str, str] = os.environ,
    tasks: IoTasks | None = None,
) -> Access:
    """Read the kubeconfig. This may run an exec plugin, but does not contact the API server.

    Args:
        context: name of the context, or empty for the current context.
        kubeconfig: the file to read. If None, tries ``KUBECONFIG`` (a colon-separated list), then
            ``~/.kube/config``, then the service account of the pod that runs etcdtui.
        keys: directory with mode 0700, to which inline keys from the kubeconfig are written.
        tasks: see `Access`.

    Raises ProviderError if a file, context, cluster or user is missing or invalid, or the plugin fails.
    """
    files = _files(kubeconfig, environ)
    tasks = tasks or IoTasks("kube")
    stanzas = read_stanzas(files)
    if not stanzas.contexts and not context and kubeconfig is None and environ.get("KUBERNETES_SERVICE_HOST"):
        return Access(_in_cluster(environ, keys), partial(_in_cluster, environ, keys), tasks)
    names = os.pathsep.join(map(str, files))
    if not any(file.exists() for file in files):
        hint = "set --kubeconfig, KUBECONFIG, or kubeconfig in the profile"
        raise ProviderError(f"no kubeconfig: {names}", hint)
    selected = context or stanzas.current
    available = ", ".join(sanitize(word, 80) for word in stanzas.contexts) or "none"
    if not selected:
        raise ProviderError(
            f"kubeconfig {names}: no current context", f"set --context; available: {available}"
        )
    if selected not in stanzas.contexts:
        raise ProviderError(
            f"kubeconfig {names}: no context {sanitize(selected)!r}", f"available: {available}"
        )
    kubectl = kubectl_for(selected, kubeconfig, environ)
    return Access(
        _open(stanzas, selected, keys), lambda: _open(read_stanzas(files), selected, keys), tasks, kubectl
    )


def kubectl_for(context: str, kubeconfig: Path | None, environ: Mapping[str, str] = os.environ) -> Kubectl:
    """Return the arguments that select the same cluster in any shell and directory."""
    if kubeconfig is None and not environ.get("KUBECONFIG"):
        return Kubectl(context)
    return Kubectl(context, tuple(str(file.absolute()) for file in _files(kubeconfig, environ)))


def namespace_of(context: str, kubeconfig: Path | None, environ: Mapping[str, str] = os.environ) -> str:
    """Return the namespace of a context, or an empty string. Does not run exec plugins.

    The arguments are the same as for `open_access`.
    """
    stanzas = read_stanzas(_files(kubeconfig, environ), lenient=True)
    stanza = stanzas.contexts.get(context or stanzas.current)
    return stanza.text("namespace") if stanza else ""


def contexts(environ: Mapping[str, str] = os.environ) -> dict[str, str]:
    """Map each context name to the exec plugin that a login would run. Does not run any plugin.

    The current context maps to an empty string, because its user is most likely logged in already.
    """
    stanzas = read_stanzas(_files(None, environ), lenient=True)

    def plugin(stanza: Stanza) -> str:
        user = stanzas.users.get(stanza.text("user"))
        spec = user.settings.get("exec") if user else None
        return text_of(spec.get("command")) if isinstance(spec, Mapping) else ""

    named = {name: stanza for name, stanza in stanzas.contexts.items() if name}
    return {name: "" if name == stanzas.current else plugin(stanza) for name, stanza in named.items()}


def _files(kubeconfig: Path | None, environ: Mapping[str, str]) -> list[Path]:
    if kubeconfig is not None:
        return [user_path(kubeconfig)]
    words = [word for word in environ.get("KUBECONFIG", "").split(os.pathsep) if word]
    return [user_path(word) for word in words or ["~/.kube/config"]]


def _in_cluster(environ: Mapping[str, str], keys: Path) -> KubeContext:
    """Build a context from the service account of the pod that runs etcdtui."""
    host = environ["KUBERNETES_SERVICE_HOST"]
    port = environ.get("KUBERNETES_SERVICE_PORT") or "443"
    server = f"https://{bracketed(host)}:{port}"
    cluster = {"server": server, "certificate-authority": "ca.crt"}
    file = SERVICE_ACCOUNT / "namespace"
    stanzas = Stanzas()
    context = {
        "cluster": IN_CLUSTER,
        "user": IN_CLUSTER,
        "namespace": file.read_text().strip() if file.exists() else "",
    }
    content = {
        "clusters": [{"name": IN_CLUSTER, "cluster": cluster}],
        "users": [{"name": IN_CLUSTER, "user": {"tokenFile": "token"}}],
        "contexts": [{"name": IN_CLUSTER, "context": context}],
    }
    stanzas.add(content, file)
    return _open(stanzas, IN_CLUSTER, keys)


def _open(stanzas: Stanzas, name: str, keys: Path) -> KubeContext:
    """Return server, credentials and namespace of a context. Raises ProviderError."""
    if (context := stanzas.contexts.get(name)) is None:
        raise ProviderError(f"kubeconfig: no context {sanitize(name)!r}")
    cluster = _referenced(stanzas.clusters, context, "cluster")
    # Without a user, the request is anonymous.
    anonymous = Stanza("user", "", {}, context.file)
    user = _referenced(stanzas.users, context, "user") if context.text("user") else anonymous
    for stanza in (context, cluster, user):
        if stanza.ambiguous:
            # kubectl also rejects such a file.
            reason = "there are several with this name and different settings"
            raise ProviderError(f"{stanza}: {reason}", "rename or remove one")
    configuration = _server(cluster, keys)
    authority = b""
    if configuration.ssl_ca_cert:
        with suppress(OSError):
            authority = Path(configuration.ssl_ca_cert).read_bytes()
    return KubeContext(
        configuration=configuration,
        context=name,
        namespace=context.text("namespace"),
        impersonation=_impersonation(user),
        log_in=partial(log_in, user, cluster, keys),
        private=_may_send_credentials(configuration.host),
        authority=authority,
    )


def _referenced(stanzas: Mapping[str, Stanza], context: Stanza, key: str) -> Stanza:
    """Return the cluster or user that a context refers to. Raises ProviderError if it is missing."""
    if (stanza := stanzas.get(context.text(key))) is None:
        raise context.error(key, f"there is no {sanitize(context.text(key), 80)!r}")
    return stanza


def _server(cluster: Stanza, keys: Path) -> Any:
    """Return the library's configuration for a cluster, without credentials."""
    server = cluster.text("server").strip()
    if not server:
        raise cluster.error("server", "missing")
    url = server if "://" in server else f"http://{server}"
    try:
        parts = urlsplit(url)
        valid = parts.scheme in ("http", "https") and bool(parts.hostname) and parts.port != 0
    except ValueError:
        valid = False
    if not valid:
        raise cluster.error(
            "server", f"{sanitize(server, 100)} is not a valid URL (expected https://HOST:PORT)"
        )
    configuration = Configuration()
    parts = urlsplit(url)
    path = re.sub("//+", "/", parts.path).rstrip("/")
    configuration.host = parts._replace(path=path, query="", fragment="").geturl()
    configuration.verify_ssl = not cluster.flag("insecure-skip-tls-verify")
    if parts.scheme == "https":
        configuration.ssl_ca_cert = ca_file(cluster, keys) or None
        if configuration.ssl_ca_cert and not configuration.verify_ssl:
            reason = "it contradicts the certificate-authority"
            raise cluster.error("insecure-skip-tls-verify", reason, "remove one of them, as for kubectl")
    configuration.tls_server_name = cluster.text("tls-server-name") or None
    set_proxy(configuration, cluster.text("proxy-url"))
    return configuration


def _may_send_credentials(server: str) -> bool:
    """Return whether it is safe to send credentials: the server uses TLS or is on localhost."""
    parts = urlsplit(server)
    host = parts.hostname or ""
    return parts.scheme == "https" or host in ("localhost", "::1") or host.startswith("127.")


def _impersonation(user: Stanza) -> tuple[tuple[str, str], ...]:
    """Return the impersonation headers for ``as``, ``as-uid``, ``as-groups`` and ``as-user-extra``."""
    extra = user.table("as-user-extra")
    if not user.text("as"):
        for key in ("as-uid", "as-groups", "as-user-extra"):
            if user.settings.get(key):
                # Ignoring these keys would send the request with the user's full permissions.
                raise user.error(key, "has no effect without as")
        return ()
    headers = [("as", "User", user.text("as")), ("as-uid", "Uid", user.text("as-uid"))]
    headers += [("as-groups", "Group", text_of(group)) for group in user.items("as-groups")]
    for name, values in extra.items():
        header = "Extra-" + quote(text_of(name), safe="!#$&'*+^`|")
        value_list = values if isinstance(values, list) else [values]
        headers += [("as-user-extra", header, text_of(value)) for value in value_list]
    for key, _, value in headers:
        if not value.isprintable():
            raise user.error(key, "expected one line")
    return tuple((f"Impersonate-{name}", value) for _, name, value in headers if value or name != "Uid")
