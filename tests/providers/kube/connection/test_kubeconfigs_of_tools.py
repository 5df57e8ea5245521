"""With kubeconfigs from common tools and editors, etcdtui sends the same requests as kubectl."""

import base64
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
import yaml

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.proxy import proxy_of
from tests.providers.kube.kubectl import Kubectl, api_server
from tests.support.pki import make_pki

pytestmark = pytest.mark.timeout(240)

Json = dict[str, Any]
PLUGIN = """#!/bin/sh
version=$(echo "$KUBERNETES_EXEC_INFO" | grep -o 'client.authentication.k8s.io/[a-z0-9]*')
printf 'apiVersion: %s\\nkind: ExecCredential\\nstatus: {token: "%s"}\\n' "$version" "$PROFILE:$*"
"""
BROKEN = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"


def plugin(version: str, **more: Any) -> Json:
    spec = {"apiVersion": f"client.authentication.k8s.io/{version}", "command": "./log-in", **more}
    return {"exec": spec}


def data(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def lines(text: str) -> str:
    return "\n".join(text[at : at + 64] for at in range(0, len(text), 64)) + "\n"


@pytest.fixture(scope="module")
def place(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A directory with the files that the kubeconfigs refer to."""
    root = tmp_path_factory.mktemp("place")
    make_pki(root / "pki")
    (root / "log-in").write_text(PLUGIN)
    (root / "log-in").chmod(0o755)
    (root / "token").write_text("of.the.file\n")
    return root


def content(place: Path, server: str) -> Json:
    """Return the base kubeconfig that the cases modify: one context with a CA and a token."""
    ca = data((place / "pki/ca.pem").read_text())
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "preferences": {},
        "clusters": [{"name": "c", "cluster": {"server": server, "certificate-authority-data": ca}}],
        "users": [{"name": "u", "user": {"token": "t"}}],
        "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
        "current-context": "x",
    }


def cluster(**settings: Any) -> Callable[[Json], None]:
    settings = {key.replace("_", "-"): value for key, value in settings.items()}
    return lambda made: made["clusters"][0]["cluster"].update(settings)


def user(settings: Json) -> Callable[[Json], None]:
    return lambda made: made["users"][0].update(user=settings)


def ca(change: Callable[[str], str]) -> Callable[[Json], None]:
    def edit(made: Json) -> None:
        cluster = made["clusters"][0]["cluster"]
        cluster["certificate-authority-data"] = change(cluster["certificate-authority-data"])

    return edit


def path(text: str) -> Callable[[Json], None]:
    def edit(made: Json) -> None:
        made["clusters"][0]["cluster"]["server"] += text

    return edit


def extensions(made: Json) -> None:
    info = {"extension": {"provider": "minikube.sigs.k8s.io", "version": "v1.33.1"}, "name": "cluster_info"}
    made["clusters"][0]["cluster"]["extensions"] = [info]
    made["contexts"][0]["context"] |= {"extensions": [info], "namespace": "default"}


def leftovers(made: Json) -> None:
    """Add entries for deleted clusters before the entry that is in use."""
    gone = {"certificate-authority": "/gone/ca.pem", "server": ""}
    made["clusters"].insert(0, {"name": "old", "cluster": gone})
    login = {"client-certificate": "/gone/a", "client-key": "/gone/b", "auth-provider": {"name": "gcp"}}
    made["users"].insert(0, {"name": "old", "user": login})
    made["contexts"].insert(0, {"name": "old", "context": {"cluster": "old", "user": "none"}})


def twice(made: Json) -> None:
    made["users"].append({"name": "u", "user": {"token": "other"}})


def dangling(made: Json) -> None:
    made["contexts"][0]["context"]["user"] = "gone"


EDITS: dict[str, Callable[[Json], None]] = {
    "eks": user(plugin("v1beta1", args=["eks", "get-token"], env=[{"name": "PROFILE", "value": "prod"}])),
    "gke": user(plugin("v1beta1", installHint="Install it", provideClusterInfo=True, args=None, env=None)),
    "aks": user(plugin("v1", args=["get-token"], interactiveMode="IfAvailable", provideClusterInfo=False)),
    "emptied": user({**plugin("v1beta1"), "token": "", "client-certificate": "", "username": ""}),
    "certificate": user({"client-certificate": "pki/client.pem", "client-key": "pki/client-key.pem"}),
    "token-file": user({"tokenFile": "token", "token": ""}),
    "minikube": extensions,
    "rancher": path("/k8s/clusters/c-m-abc/"),
    "two-slashes": path("//k8s//x"),
    "leftovers": leftovers,
    "wrapped-ca": ca(lines),
    "one-broken-certificate": ca(lambda text: data(BROKEN + base64.b64decode(text).decode())),
    "no-check": cluster(certificate_authority_data="", insecure_skip_tls_verify=True),
    # kubectl rejects the following cases, so etcdtui must not guess their meaning either.
    "no-check-with-ca": cluster(insecure_skip_tls_verify=True),
    "two-users-of-one-name": twice,
    "no-such-user": dangling,
    "no-padding": ca(lambda text: data(f"{base64.b64decode(text).decode()}\n\n")[:-1] + "-"),
    "no-such-plugin": user({"exec": {**plugin("v1beta1")["exec"], "command": "no-such-plugin"}}),
}
REFUSED = {
    "no-check-with-ca": "cluster c: insecure-skip-tls-verify: it contradicts the certificate-authority",
    "two-users-of-one-name": "user u: there are several with this name and different settings",
    "no-such-user": "context x: user: there is no 'gone'",
    "no-padding": "certificate-authority-data: expected Base64",
    "no-such-plugin": "exec plugin no-such-plugin: No such file or directory",
}


@pytest.mark.slow
def test_requests_match_kubectl(place: Path, tmp_path: Path) -> None:
    kubectl = Kubectl(tmp_path)
    pki = make_pki(place / "pki")
    with api_server(pki) as (url, seen):
        for name, edit in EDITS.items():
            edit(made := content(place, url))
            file = place / f"{name}.yaml"
            file.write_text(yaml.safe_dump(made))
            done = kubectl(str(file), "get", "--raw", "/livez")
            # Some kubectl versions request /version first, and older ones omit the server URL's path.
            path = re.sub("/+", "/", f"{urlsplit(made['clusters'][0]['cluster']['server']).path}/livez")
            theirs = [{**request, "path": path} for request in seen if request["path"].endswith("/livez")]
            seen.clear()
            assert (done.returncode != 0) == (name in REFUSED), f"{name}: {done.stderr}"
            try:
                Api(open_access("", file, keys=tmp_path)).get("/livez")
            except ProviderError as error:
                assert REFUSED.get(name, "none") in str(error), name
            assert seen == ([] if name in REFUSED else theirs), name
            seen.clear()


@pytest.mark.parametrize(
    "edit",
    [
        lambda text: text.replace("\n", "\r\n").encode(),
        lambda text: text.encode("utf-8-sig"),
        lambda text: text.encode("utf-16"),
        lambda text: text.replace(": ", ":\t").encode(),
        lambda text: f"---\n{text}...\n".encode(),
        lambda text: (
            text.replace("cluster:\n", "cluster: &one\n", 1).encode() + b"\nx-more: {cluster: {<<: *one}}\n"
        ),
    ],
    ids=["crlf", "mark", "utf-16", "tabs", "document", "anchor"],
)
def test_encodings_and_yaml_styles_are_read_like_kubectl(
    place: Path, tmp_path: Path, edit: Callable[[str], bytes]
) -> None:
    file = place / "edited.yaml"
    file.write_bytes(edit(yaml.safe_dump(content(place, "https://127.0.0.1:1"))))
    judged = Kubectl(tmp_path)(str(file), "config", "view", "-o", "jsonpath={.clusters[0].cluster.server}")
    access = open_access("", file, keys=tmp_path)
    assert (judged.returncode, judged.stdout) == (0, access.configuration.host), judged.stderr


def test_plugin_timeout_error_includes_its_login_prompt(
    place: Path, tmp_path: Path, monkeypatch: Any
) -> None:
    """For example, kubelogin prints a device code and waits. kubectl also shows that output."""
    monkeypatch.setattr("etcdtui.providers.kube.connection.exec_plugin.TIMEOUT", 1.0)
    script = tmp_path / "log-in"
    script.write_text("#!/bin/sh\necho 'open https://login.example, code ABC' >&2\nexec sleep 60\n")
    script.chmod(0o755)
    user(plugin("v1beta1"))(made := content(place, "https://127.0.0.1:1"))
    (tmp_path / "config").write_text(yaml.safe_dump(made))
    with pytest.raises(ProviderError, match=r"timed out after 1 s: open https://login\.example, code ABC"):
        open_access("", tmp_path / "config", keys=tmp_path)


@pytest.mark.parametrize(
    ("server", "environ", "proxy"),
    [
        ("https://k8s.example", {"HTTPS_PROXY": "http://a:1", "https_proxy": "http://b:1"}, "http://a:1"),
        ("https://k8s.example", {"HTTPS_PROXY": "a:1"}, "http://a:1"),
        ("https://k8s.example", {"HTTP_PROXY": "http://a:1", "ALL_PROXY": "http://a:1"}, ""),
        ("http://k8s.example", {"http_proxy": "http://a:1"}, "http://a:1"),
        ("https://127.0.0.2:6443", {"HTTPS_PROXY": "http://a:1"}, ""),
    ],
)
def test_proxy_variables_are_interpreted_like_kubectl(server: str, environ: Any, proxy: str) -> None:
    assert proxy_of(server, environ) == proxy


@pytest.mark.parametrize(
    ("server", "entry", "direct"),
    [
        ("k8s.example", "k8s.example", True),
        ("k8s.example", ".k8s.example", False),
        ("a.k8s.example", ".k8s.example", True),
        ("a.k8s.example", "other, K8S.example ", True),
        ("a.k8s.example", "*.k8s.example", True),
        ("k8s.example", "*.k8s.example", False),
        ("ak8s.example", "k8s.example", False),
        ("k8s.example", "exam*", False),
        ("k8s.example", "k8s.example:443", True),
        ("k8s.example", "k8s.example:6443", False),
        ("10.1.2.3", "*", True),
        ("10.1.2.3", "10.1.0.0/16", True),
        ("10.1.2.3", "10.1.2.3:443", True),
        ("10.1.2.3", "10.1.", False),
        ("10.1.2.3", "2.3", False),
        ("[fd00::1]:6443", "fd00::1", True),
        ("[fd00::1]:6443", "[fd00::1]:6443", True),
        ("[fd00::1]:6443", "[fd00::1]", False),
    ],
)
def test_no_proxy_is_interpreted_like_kubectl(server: str, entry: str, direct: bool) -> None:
    """The expected values were observed with kubectl 1.36. Running kubectl here would trigger DNS lookups."""
    environ = {"HTTPS_PROXY": "http://a:1", "NO_PROXY": entry}
    assert (proxy_of(f"https://{server}", environ) == "") is direct
