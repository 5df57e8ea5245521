"""Compares with kubectl: generated kubeconfigs must parse the same and produce the same requests."""

import base64
import json
import os
import random
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.stanzas import Stanza, plain, read_stanzas
from etcdtui.providers.kube.connection.websocket import open_websocket
from tests.providers.kube.kubectl import Kubectl, api_server
from tests.support.pki import make_pki

pytestmark = pytest.mark.timeout(240)


@pytest.fixture
def kubectl(tmp_path_factory: pytest.TempPathFactory) -> Kubectl:
    return Kubectl(tmp_path_factory.mktemp("elsewhere"))


# -- generated files ---------------------------------------------------------------------------

NAMES = ("a", "b", "ops@my cluster", "arn:aws:eks:x:1:cluster/é", "1.10", "yes", "null", "")
WORDS = ("x", "007", "a: b", "#1", "ü", "on", "1e3", "-", "")


class Files:
    """Generates kubeconfigs in the styles that people, tools and editors write."""

    def __init__(self, seed: int, root: Path) -> None:
        self._random = random.Random(seed)
        self.root = root
        self.paths = [root / str(n) / "config" for n in range(self._random.randint(2, 5))]
        for path in self.paths:
            path.parent.mkdir(parents=True)
            (path.parent / "some.pem").write_text(f"the file of {path}")
            if not self._maybe(0.1):
                path.write_bytes(self._bytes())

    def _maybe(self, chance: float = 0.5) -> bool:
        return self._random.random() < chance

    def _some(self, settings: Mapping[str, Callable[[], Any]]) -> dict[str, Any]:
        return {key: value() for key, value in settings.items() if self._maybe(0.35)}

    def _word(self) -> str:
        return self._random.choice(WORDS)

    def _data(self) -> str:
        text = base64.b64encode(self._random.randbytes(self._random.choice((0, 5, 90)))).decode()
        return "\n".join(text[at : at + 64] for at in range(0, len(text), 64)) if self._maybe() else text

    def _pem(self, key: str) -> dict[str, Callable[[], Any]]:
        return {key: lambda: "some.pem"} if self._maybe() else {f"{key}-data": self._data}

    def _cluster(self) -> dict[str, Any]:
        return self._some(
            {
                "server": lambda: "https://10.0.0.1:6443",
                "tls-server-name": self._word,
                "insecure-skip-tls-verify": self._maybe,
                "disable-compression": self._maybe,
                "proxy-url": self._word,
                "unknown": self._word,
                **self._pem("certificate-authority"),
            }
        )

    def _user(self) -> dict[str, Any]:
        return self._some(
            {
                "token": self._word,
                "tokenFile": lambda: "some/token",
                "username": self._word,
                "password": self._word,
                "as": self._word,
                "as-uid": self._word,
                "as-groups": lambda: [self._word(), "b"],
                "as-user-extra": lambda: {"Scopes": ["a", self._word()]},
                "exec": lambda: {
                    "apiVersion": "client.authentication.k8s.io/v1",
                    "command": "./log-in",
                    "args": ["--x", self._word()],
                    "env": [{"name": "A", "value": self._word()}],
                    "interactiveMode": "Never",
                    "provideClusterInfo": self._maybe(),
                },
                **self._pem("client-certificate"),
                **self._pem("client-key"),
            }
        )

    def _context(self) -> dict[str, Any]:
        name = lambda: self._random.choice(NAMES)  # noqa: E731
        return self._some({"cluster": name, "user": name, "namespace": self._word})

    def _list(self, kind: str, make: Callable[[], dict[str, Any]]) -> list[Any] | None:
        names = self._random.sample(NAMES, self._random.randint(0, 3))
        items: list[Any] = [{"name": name, kind: make()} for name in names]
        for item in items:
            if self._maybe(0.15):
                item[kind] = None
            elif self._maybe(0.15):
                del item[kind]
        return items or (None if self._maybe() else [])

    def _bytes(self) -> bytes:
        content: dict[str, Any] = {
            "apiVersion": "v1",
            "kind": "Config",
            "preferences": {},
            "clusters": self._list("cluster", self._cluster),
            "contexts": self._list("context", self._context),
            "users": self._list("user", self._user),
            "current-context": self._random.choice(NAMES),
        }
        for key in list(content):
            if self._maybe(0.1):
                del content[key]
        if self._maybe(0.1):
            return self._random.choice((b"", b"\n", b"# nothing\n", b"---\n", b"{}"))
        if self._maybe(0.3):
            text = json.dumps(
                content, indent=self._random.choice(("\t", 2, None)), ensure_ascii=self._maybe()
            )
        else:
            text = yaml.safe_dump(
                content,
                allow_unicode=self._maybe(),
                default_flow_style=self._maybe(0.2),
                sort_keys=self._maybe(),
            )
            text = f"{'# été' if self._maybe(0.2) else ''}\n---\n{text}" if self._maybe(0.2) else text
            text += "---\nclusters: [{name: later}]\n" if self._maybe(0.2) else ""
        text = text.replace("\n", "\r\n") if self._maybe(0.2) else text
        return text.encode(self._random.choice(("utf-8", "utf-8", "utf-8", "utf-8-sig", "utf-16")))


FLAGS = ("insecure-skip-tls-verify", "disable-compression")


def as_read(stanza: Stanza) -> dict[str, Any]:
    """Return the settings as `kubectl config view --raw --flatten` prints them, without empty values."""
    result: dict[str, Any] = {}
    for key, value in plain(stanza.settings).items():
        if key.endswith("-data"):
            result[key] = "".join(value.split())
        elif key in ("certificate-authority", "client-certificate", "client-key"):
            result.setdefault(f"{key}-data", base64.b64encode(Path(stanza.path(key)).read_bytes()).decode())
        else:
            result[key] = value
    return without_empty(result)


def without_empty(settings: Mapping[str, Any]) -> dict[str, Any]:
    values = {key: value for key, value in settings.items() if value and key != "unknown"}
    if "exec" in values:
        values["exec"] = {key: value for key, value in values["exec"].items() if value}
    return values


@pytest.mark.slow
def test_generated_files_are_read_as_kubectl_reads_them(tmp_path: Path, kubectl: Kubectl) -> None:
    read = 0
    for seed in range(12):
        files = Files(seed, tmp_path / str(seed))
        names = os.pathsep.join(map(str, files.paths))
        judged = kubectl(names, "config", "view", "--raw", "--flatten", "-o", "json")
        try:
            stanzas = read_stanzas(files.paths)
        except ProviderError as error:
            assert judged.returncode, f"{names}: {error}"
            continue
        if judged.returncode:
            continue
        read += 1
        wanted = json.loads(judged.stdout)
        assert stanzas.current == wanted["current-context"], names
        for ours, kind in (
            (stanzas.clusters, "cluster"),
            (stanzas.users, "user"),
            (stanzas.contexts, "context"),
        ):
            theirs = {item["name"]: without_empty(item[kind]) for item in wanted[f"{kind}s"] or ()}
            assert {name: as_read(stanza) for name, stanza in ours.items()} == theirs, names
    assert read > 6


# -- requests ----------------------------------------------------------------------------------


USERS: dict[str, dict[str, Any]] = {
    "token": {"token": "abc.def"},
    "token-file": {"tokenFile": "token"},
    "both-tokens": {"token": "old", "tokenFile": "token"},
    "basic": {"username": "jane", "password": "p:ä ss"},
    "impersonation": {
        "token": "t",
        "as": "jané",
        "as-uid": "42",
        "as-groups": ["ops", "a, b"],
        "as-user-extra": {"scopes": ["one", "two"], "example.org/Why %": ["a drill"]},
    },
    "plugin": {
        "exec": {
            "apiVersion": "client.authentication.k8s.io/v1",
            "command": "./log-in",
            "interactiveMode": "Never",
            "provideClusterInfo": True,
            "env": [{"name": "TOKEN", "value": "of-the-plugin"}],
        }
    },
    "token-before-plugin": {"token": "t", "exec": {
        "apiVersion": "client.authentication.k8s.io/v1", "command": "./none", "interactiveMode": "Never",
    }},
}  # fmt: skip


@pytest.mark.slow
def test_servers_and_plugins_receive_the_same_as_from_kubectl(tmp_path: Path, kubectl: Kubectl) -> None:
    pki = make_pki(tmp_path / "pki")
    (tmp_path / "token").write_bytes(b"of.the.file\r\n")
    plugin = tmp_path / "log-in"
    answer = {"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential"}
    plugin.write_text(
        f"""#!/bin/sh
echo "$KUBERNETES_EXEC_INFO" >> {tmp_path}/told
echo '{json.dumps({**answer, "status": {"token": "TOKEN"}})}' | sed "s/TOKEN/$TOKEN/"
"""
    )
    plugin.chmod(0o755)
    extension = {"name": "client.authentication.k8s.io/exec", "extension": {"audience": "x", "days": 1.5}}
    file = tmp_path / "config"
    with api_server(pki) as (url, seen):
        cluster = {
            "server": url,
            "certificate-authority": "pki/ca.pem",
            "tls-server-name": "localhost",
            "disable-compression": True,
            "extensions": [extension],
        }
        for name, user in USERS.items():
            content = {
                "clusters": [{"name": "c", "cluster": cluster}],
                "users": [{"name": "u", "user": user}],
                "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
                "current-context": "x",
            }
            file.write_text(yaml.safe_dump(content))
            done = kubectl(str(file), "get", "--raw", "/version")
            assert done.returncode == 0, f"{name}: {done.stderr}"
            theirs = seen[-1]["headers"]
            seen.clear()
            access = open_access("", file, keys=tmp_path)
            Api(access).get("/version")
            with pytest.raises(ProviderError):
                open_websocket(access, "/version", ())
            assert [request["headers"] for request in seen] == [theirs] * 2, name
            seen.clear()
    requests = [json.loads(line) for line in (tmp_path / "told").read_text().split("\n") if line]
    assert len(requests) == 2 and requests[0] == requests[1]
