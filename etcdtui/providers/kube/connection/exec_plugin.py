"""Runs kubeconfig exec plugins to obtain credentials.

Source: https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins
"""

import base64
import json
import math
import os
import subprocess
from dataclasses import dataclass, field
from datetime import datetime
from typing import IO, Any

from etcdtui.errors import ProviderError
from etcdtui.etcd.access import anonymous_file
from etcdtui.etcd.sockets import IoTasks
from etcdtui.model.text import sanitize
from etcdtui.providers.child_process import run_program
from etcdtui.providers.kube.connection.stanzas import Stanza, parse, plain, text_of

TIMEOUT = 60.0
"""Timeout in seconds for a plugin. It may need to contact a server or wait for a browser login."""
_LOGIN_HINT = "run the plugin in a shell first to log in"


@dataclass(frozen=True, slots=True)
class Credential:
    """Credentials returned by a plugin. They are never printed."""

    token: str = field(default="", repr=False)
    certificate: str = field(default="", repr=False)
    key: str = field(default="", repr=False)
    expires: float = math.inf
    """Expiry time as a Unix timestamp."""


def run_plugin(user: Stanza, cluster: Stanza, tasks: IoTasks) -> Credential:
    """Run a user's exec plugin non-interactively, because the console occupies the terminal.

    Args:
        cluster: passed to the plugin if ``provideClusterInfo`` is set.

    Raises ProviderError, naming the plugin, if it cannot be started, fails or prints no credentials.
    """
    spec = Stanza(user.kind, user.name, user.table("exec"), user.file)
    command = spec.text("command")
    label = f"exec plugin {sanitize(command, 100)}"
    if not command:
        raise user.error("exec", "it has no command")
    if os.sep in command:
        command = spec.resolve(command)
    info = {
        "apiVersion": spec.text("apiVersion"),
        "kind": "ExecCredential",
        "spec": {
            **({"cluster": _cluster_info(cluster)} if spec.flag("provideClusterInfo") else {}),
            "interactive": False,
        },
    }
    plugin_env = {
        text_of(e.get("name")): text_of(e.get("value")) for e in spec.items("env") if isinstance(e, dict)
    }
    try:
        result = _run(
            [command, *map(text_of, spec.items("args"))],
            {**os.environ, **plugin_env, "KUBERNETES_EXEC_INFO": json.dumps(info)},
            tasks,
        )
    except OSError as error:
        hint = sanitize(" ".join(spec.text("installHint").split()), 300)
        raise ProviderError(f"{label}: {error.strerror}", hint) from None
    except ValueError as error:
        raise ProviderError(f"{label}: {error}") from None
    except subprocess.TimeoutExpired as late:
        # The plugin may be waiting for a browser login.
        stderr = _stderr_suffix(str(late.stderr))
        raise ProviderError(f"{label} timed out after {TIMEOUT:.0f} s{stderr}", _LOGIN_HINT) from None
    if result.returncode:
        interactive = spec.text("interactiveMode") == "Always"
        text = f"{label} exited with code {result.returncode}{_stderr_suffix(result.stderr)}"
        raise ProviderError(text, _LOGIN_HINT if interactive else "")
    return _credential(result.stdout, label)


def _run(argv: list[str], env: dict[str, str], tasks: IoTasks) -> subprocess.CompletedProcess[str]:
    """Run a plugin until it exits, and capture its output.

    The output goes to anonymous files instead of pipes. A child of the plugin, such as the browser that
    kubelogin starts, inherits them and would keep a pipe open long after the plugin has exited.
    """
    with anonymous_file() as stdout, anonymous_file() as stderr:
        try:
            code = run_program(argv, TIMEOUT, tasks=tasks, stdout=stdout, stderr=stderr, env=env).returncode
        except subprocess.TimeoutExpired:
            raise subprocess.TimeoutExpired(argv, TIMEOUT, stderr=_read_text(stderr)) from None
        return subprocess.CompletedProcess(argv, code, _read_text(stdout), _read_text(stderr))


def _read_text(file: IO[bytes]) -> str:
    file.seek(0)
    return file.read().decode(errors="replace")


def _stderr_suffix(output: str) -> str:
    text = sanitize(" ".join(output.split()), 300)
    return f": {text}" if text else ""


def _cluster_info(cluster: Stanza) -> dict[str, Any]:
    """Build the cluster info in client-go's format (``k8s.io/client-go/rest/exec.go``)."""
    info: dict[str, Any] = {"server": cluster.text("server")}
    for key in ("tls-server-name", "certificate-authority-data", "proxy-url"):
        if text := cluster.text(key):
            info[key] = text
    for key in ("insecure-skip-tls-verify", "disable-compression"):
        if cluster.flag(key):
            info[key] = True
    if "certificate-authority-data" not in info and cluster.path("certificate-authority"):
        content = cluster.read_file("certificate-authority")
        info["certificate-authority-data"] = base64.b64encode(content).decode()
    info["config"] = next(
        (
            plain(extension.get("extension"))
            for extension in cluster.items("extensions")
            if isinstance(extension, dict) and extension.get("name") == "client.authentication.k8s.io/exec"
        ),
        None,
    )
    return info


def _credential(text: str, label: str) -> Credential:
    try:
        status = parse(text)["status"]
        expires = text_of(status.get("expirationTimestamp"))
        credential = Credential(
            text_of(status.get("token")),
            text_of(status.get("clientCertificateData")),
            text_of(status.get("clientKeyData")),
            datetime.fromisoformat(expires).timestamp() if expires else math.inf,
        )
    except ValueError, KeyError, TypeError, AttributeError:
        raise ProviderError(f"{label} printed no ExecCredential") from None
    if bool(credential.certificate) != bool(credential.key) or not (
        credential.token or credential.certificate
    ):
        raise ProviderError(f"{label} gave neither a token nor a certificate with its key")
    return credential
