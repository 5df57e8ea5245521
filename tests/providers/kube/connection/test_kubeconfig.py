"""Kubeconfig loading, with real files and real exec plugins. Every error must be a single line."""

import base64
import contextlib
import json
import os
import stat
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs

import pytest
import yaml

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.connection import kubeconfig as kubeconfig_module
from etcdtui.providers.kube.connection import login
from etcdtui.providers.kube.connection.access import Access
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.login import ca_file
from etcdtui.providers.kube.connection.stanzas import parse
from etcdtui.providers.kube.connection.websocket import open_websocket
from tests.support.https import serving
from tests.support.pki import make_pki
from tests.support.timeouts import scaled_timeout


def kubeconfig(file: Path, name: str, user: dict[str, Any] | None = None, **context: str) -> Path:
    """Write a kubeconfig with one context of this name, which is the current context by default."""
    current = context.pop("current", name)
    file.write_text(
        yaml.safe_dump(
            {
                "apiVersion": "v1",
                "kind": "Config",
                "clusters": [{"name": name, "cluster": {"server": f"https://{name}.example:6443"}}],
                "users": [{"name": name, "user": user or {"token": f"token-of-{name}"}}],
                "contexts": [{"name": name, "context": {"cluster": name, "user": name, **context}}],
                **({"current-context": current} if current else {}),
            }
        )
    )
    return file


def opened(tmp_path: Path, files: str | Path = "", context: str = "", **environ: str) -> Access:
    keys = tmp_path / "keys"
    keys.mkdir(exist_ok=True)
    environ = {"KUBECONFIG": str(files), **environ}
    return open_access(context, None, keys=keys, environ=environ)


def refusal(tmp_path: Path, files: str | Path, context: str = "") -> str:
    with pytest.raises(ProviderError) as refused:
        opened(tmp_path, files, context)
    assert "\n" not in str(refused.value)
    return str(refused.value)


def plugin(tmp_path: Path, body: str) -> dict[str, Any]:
    script = tmp_path / "plugin"
    script.write_text(f"#!/bin/sh\n{body}\n")
    script.chmod(0o755)
    return {
        "exec": {
            "apiVersion": "client.authentication.k8s.io/v1",
            "command": str(script),
            "env": [{"name": "WHO", "value": "me"}],
        }
    }


def test_files_are_merged_and_the_first_current_context_wins(tmp_path: Path) -> None:
    first = kubeconfig(tmp_path / "one", "one", namespace="etcd")
    second = kubeconfig(tmp_path / "two", "two")
    files = os.pathsep.join(map(str, (first, tmp_path / "absent", second)))
    connection = opened(tmp_path, files)
    assert (connection.context, connection.namespace) == ("one", "etcd")
    assert connection.credentials().headers == [("authorization", "Bearer token-of-one")]
    other = opened(tmp_path, files, "two")
    assert (other.configuration.host, other.namespace) == ("https://two.example:6443", "")


def test_errors_name_the_file_and_the_fix(tmp_path: Path) -> None:
    file = kubeconfig(tmp_path / "config", "prod", current="")
    assert (
        refusal(tmp_path, file) == f"kubeconfig {file}: no current context (set --context; available: prod)"
    )
    assert "no context 'dev' (available: prod)" in refusal(tmp_path, file, "dev")
    assert "no kubeconfig" in refusal(tmp_path, tmp_path / "absent")
    (tmp_path / "broken").write_text("contexts: [}")
    assert str(tmp_path / "broken") in refusal(tmp_path, tmp_path / "broken")
    (tmp_path / "list").write_text("- a\n- b\n")
    assert str(tmp_path / "list") in refusal(tmp_path, tmp_path / "list")


def test_each_console_writes_its_own_copy_of_the_client_key(tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki")
    cert, key = pki.client_cert.read_text(), pki.client_key.read_text()
    user = {"client-certificate-data": _base64(cert), "client-key-data": _base64(key)}
    file = kubeconfig(tmp_path / "c", "c", user)
    items = []
    for name in ("one", "other"):
        (tmp_path / name).mkdir()
        items.append(opened(tmp_path / name, file).configuration.key_file)
    assert [Path(path).parent for path in items] == [tmp_path / "one" / "keys", tmp_path / "other" / "keys"]
    assert {Path(path).read_text() for path in items} == {key}


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def test_impersonation_becomes_headers(tmp_path: Path) -> None:
    user = {"token": "t", "as": "jane", "as-groups": ["ops", "dev"], "as-user-extra": {"why": ["drill"]}}
    headers = opened(tmp_path, kubeconfig(tmp_path / "c", "c", user)).credentials().headers
    assert headers[1:] == [
        ("Impersonate-User", "jane"),
        ("Impersonate-Group", "ops"),
        ("Impersonate-Group", "dev"),
        ("Impersonate-Extra-why", "drill"),
    ]


def with_proxy(tmp_path: Path, proxy: str) -> Path:
    file = kubeconfig(tmp_path / "c", "c")
    config = yaml.safe_load(file.read_text())
    config["clusters"][0]["cluster"]["proxy-url"] = proxy
    file.write_text(yaml.safe_dump(config))
    return file


@pytest.mark.parametrize("proxy", ["ftp://jane:secret@edge:3128", "jane:secret@edge", "http://", "http://[x"])
def test_unsupported_proxy_error_omits_the_password(tmp_path: Path, proxy: str) -> None:
    text = refusal(tmp_path, with_proxy(tmp_path, proxy))
    assert "cannot be used (use http://HOST:PORT, " in text
    assert "secret" not in text and ("edge" in text) == ("edge" in proxy)


def test_no_proxy_applies_only_to_a_proxy_from_the_environment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HTTPS_PROXY", "http://edge:3128")
    plain = kubeconfig(tmp_path / "plain", "plain")
    assert opened(tmp_path, plain).configuration.proxy == "http://edge:3128"
    monkeypatch.setenv("NO_PROXY", "other,.example")
    assert opened(tmp_path, plain).configuration.proxy is None
    named = opened(tmp_path, with_proxy(tmp_path, "http://jane:p%40ss@gate:3128")).configuration
    assert named.proxy == "http://jane:p%40ss@gate:3128"
    assert named.proxy_headers == {"proxy-authorization": f"Basic {_base64('jane:p@ss')}"}


def test_socks_proxy_resolves_hostnames_like_kubectl(tmp_path: Path) -> None:
    connection = opened(tmp_path, with_proxy(tmp_path, "socks5://127.0.0.1:1080"))
    assert connection.configuration.proxy == "socks5h://127.0.0.1:1080"


def test_exec_plugin_is_rerun_when_its_token_has_expired(tmp_path: Path) -> None:
    body = (
        'echo x >> "$0.calls"\n'
        'n=$(wc -l < "$0.calls")\n'
        'echo "{\\"kind\\": \\"ExecCredential\\", \\"status\\": {\\"token\\": \\"$WHO-$n\\",'
        ' \\"expirationTimestamp\\": \\"2020-01-01T00:00:00Z\\"}}"'
    )
    connection = opened(tmp_path, kubeconfig(tmp_path / "c", "c", plugin(tmp_path, body)))
    tokens = {dict(connection.credentials().headers)["authorization"] for _ in range(2)}
    assert len(tokens) == 2 and all(token.startswith("Bearer me-") for token in tokens)


def test_exec_plugin_runs_once_while_its_token_is_valid(tmp_path: Path) -> None:
    """This includes the last minutes before expiry, when a renewal would return the same token."""
    expires = datetime.fromtimestamp(time.time() + 60, UTC).isoformat()
    body = (
        f'echo x >> "$0.calls"\necho \'{{"status": {{"token": "t", "expirationTimestamp": "{expires}"}}}}\''
    )
    file = kubeconfig(tmp_path / "c", "c", plugin(tmp_path, body))
    for connection in (opened(tmp_path, file), opened(tmp_path, file)):
        assert [connection.credentials().headers for _ in range(5)] == [[("authorization", "Bearer t")]] * 5
    assert (tmp_path / "plugin.calls").read_text().split() == ["x"]


def test_failing_exec_plugin_is_not_rerun_for_every_request(tmp_path: Path) -> None:
    body = (
        'echo x >> "$0.calls"\n[ -e "$0.fail" ] && exit 1\n'
        'echo \'{"status": {"token": "t", "expirationTimestamp": "2020-01-01T00:00:00Z"}}\''
    )
    connection = opened(tmp_path, kubeconfig(tmp_path / "c", "c", plugin(tmp_path, body)))
    (tmp_path / "plugin.fail").touch()
    for _ in range(3):
        with pytest.raises(ProviderError, match="exited with code 1"):
            connection.credentials()
    assert (tmp_path / "plugin.calls").read_text().split() == ["x"] * 2


def test_token_file_is_reread_and_last_token_is_kept_if_it_disappears(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(login, "TOKEN_REREAD_INTERVAL", 0)
    token = tmp_path / "token"
    token.write_text("one\n")
    connection = opened(tmp_path, kubeconfig(tmp_path / "c", "c", {"tokenFile": "token"}))
    token.write_text("two\n")
    assert connection.credentials().headers == [("authorization", "Bearer two")]
    token.unlink()
    assert connection.credentials().headers == [("authorization", "Bearer two")]


def test_exec_plugin_key_is_written_with_mode_0600(tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki")
    given = {
        "clientCertificateData": pki.client_cert.read_text(),
        "clientKeyData": pki.client_key.read_text(),
    }
    (tmp_path / "given").write_text(json.dumps({"status": given}))
    body = 'cat "${0%/*}/given"'
    connection = opened(tmp_path, kubeconfig(tmp_path / "c", "c", plugin(tmp_path, body)))
    key = Path(connection.configuration.key_file)
    assert (key.read_text(), stat.S_IMODE(key.stat().st_mode), key.parent) == (
        pki.client_key.read_text(),
        0o600,
        tmp_path / "keys",
    )


@pytest.mark.parametrize(
    ("body", "said"),
    [
        ("echo 'please log in' >&2; exit 3", "exited with code 3: please log in"),
        ("echo hello", "printed no ExecCredential"),
        ("echo '{\"status\": {}}'", "gave neither a token nor a certificate"),
    ],
)
def test_exec_plugin_error_includes_its_output(tmp_path: Path, body: str, said: str) -> None:
    file = kubeconfig(tmp_path / "c", "c", plugin(tmp_path, body))
    assert said in refusal(tmp_path, file)


def test_exec_plugin_may_leave_a_child_that_keeps_its_output_open(tmp_path: Path) -> None:
    """kubelogin starts a browser that outlives it. Here the child runs until the test releases it."""
    release = tmp_path / "release"
    os.mkfifo(release)
    body = f'cat {release} &\necho \'{{"status": {{"token": "t"}}}}\''
    try:
        login = opened(tmp_path, kubeconfig(tmp_path / "c", "c", plugin(tmp_path, body)))
        assert login.credentials().headers == [("authorization", "Bearer t")]
    finally:
        release.write_text("")


def test_missing_exec_plugin_error_shows_the_install_hint(tmp_path: Path) -> None:
    user = {"exec": {"command": "/nowhere/login", "installHint": "brew install login"}}
    text = refusal(tmp_path, kubeconfig(tmp_path / "c", "c", user))
    assert "exec plugin /nowhere/login: No such file or directory (brew install login)" in text


# -- paths that are not usable files -----------------------------------------------------------


@pytest.fixture(params=["/dev/zero", "folder", "pipe", "huge"])
def no_file(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    """A path that cannot be read to the end: a device, a directory, a FIFO or a huge file."""
    path = tmp_path / request.param
    if request.param == "folder":
        path.mkdir()
    elif request.param == "pipe":
        os.mkfifo(path)
    elif request.param == "huge":
        with path.open("wb") as stream:
            stream.truncate(1 << 40)
    return str(path)


@pytest.mark.slow
@pytest.mark.parametrize("key", ["client-certificate", "tokenFile"])
def test_unusable_path_is_rejected_quickly_and_names_the_setting(
    tmp_path: Path, no_file: str, key: str
) -> None:
    began = time.monotonic()
    file = kubeconfig(tmp_path / "c", "c", {key: no_file})
    assert refusal(tmp_path, file).startswith(f"kubeconfig {file}: user c: {key}: {no_file}: ")
    config = yaml.safe_load(kubeconfig(tmp_path / "c", "c").read_text())
    config["clusters"][0]["cluster"]["certificate-authority"] = no_file
    file.write_text(yaml.safe_dump(config))
    wanted = f"kubeconfig {file}: cluster c: certificate-authority: {no_file}: "
    assert refusal(tmp_path, file).startswith(wanted)
    assert refusal(tmp_path, no_file).startswith(f"kubeconfig {no_file}: ")
    assert time.monotonic() - began < scaled_timeout(10)


def test_dev_null_is_an_empty_kubeconfig(tmp_path: Path) -> None:
    files = f"{os.devnull}:{kubeconfig(tmp_path / 'c', 'c')}"
    assert opened(tmp_path, files).context == "c"


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("kind: Pod", "expected kind Config, found Pod"),
        ("clusters: {a: b}", "clusters: expected a list"),
        ("contexts: [a]", "contexts: expected a mapping for each context"),
        ("contexts: [{name: c, context: {cluster: x}}]", "context c: cluster: there is no 'x'"),
        ("clusters: [{name: x}]\ncontexts: [{name: c, context: {cluster: x}}]", "cluster x: server: missing"),
        (
            "clusters: [{name: x, cluster: {server: 'ftp://a'}}]\n"
            "contexts: [{name: c, context: {cluster: x}}]",
            "cluster x: server: ftp://a is not a valid URL",
        ),
    ],
)
def test_invalid_content_error_names_the_entry(tmp_path: Path, text: str, said: str) -> None:
    file = tmp_path / "config"
    file.write_text(text)
    assert refusal(tmp_path, file, "c").startswith(f"kubeconfig {file}: {said}")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("user", "said"),
    [
        ({"as-groups": ["a"]}, "as-groups: has no effect without as"),
        ({"token": "a\nb"}, "token: expected one line with a token"),
        ({"as": "a\nImpersonate-Group: b"}, "as: expected one line"),
        ({"as": "a", "as-user-extra": {"why": ["\0"]}}, "as-user-extra: expected one line"),
        ({"tokenFile": "a\0"}, "tokenFile: "),
        (
            {"client-key-data": "eA==", "client-certificate-data": "?"},
            "client-certificate-data: expected Base64",
        ),
        ({"exec": {"args": []}}, "exec: it has no command"),
        ({"exec": "log-in"}, "exec: expected a mapping"),
        ({"auth-provider": {"name": "gcp"}}, "auth-provider: gcp is not supported"),
    ],
)
def test_invalid_user_settings_error_names_the_user_and_key(
    tmp_path: Path, user: dict[str, Any], said: str
) -> None:
    file = kubeconfig(tmp_path / "c", "c", user)
    assert refusal(tmp_path, file).startswith(f"kubeconfig {file}: user c: {said}")


@pytest.mark.slow
@pytest.mark.parametrize(
    "word", ["2020-13-45", "=", "0x_", "12:30", "0b_", "<<", "1e3", "Off", "089", "!x a"]
)
def test_scalar_that_resembles_another_yaml_type_stays_a_string(tmp_path: Path, word: str) -> None:
    file = kubeconfig(tmp_path / "c", "c", namespace="WORD")
    file.write_text(file.read_text().replace("WORD", word))
    assert opened(tmp_path, file).namespace == word.removeprefix("!x ")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["a..b", ".x", "ü" * 70, "a" * 300])
def test_invalid_server_name_raises_provider_error(tmp_path: Path, name: str) -> None:
    file = kubeconfig(tmp_path / "c", "c")
    config = yaml.safe_load(file.read_text())
    for server in (
        {"server": "https://127.0.0.1:1", "tls-server-name": name},
        {"server": f"https://{name}:1"},
    ):
        config["clusters"][0]["cluster"] = server
        file.write_text(yaml.safe_dump(config))
        access = opened(tmp_path, file)
        for ask in (lambda: Api(access).get("/"), lambda: open_websocket(access, "/", ())):  # noqa: B023
            with pytest.raises(ProviderError, match="API server"):
                ask()


def test_numeric_names_keep_their_original_spelling(tmp_path: Path) -> None:
    file = tmp_path / "config"
    file.write_text(
        "clusters: [{name: 1.10, cluster: {server: 'https://a'}}, "
        "{name: 1.1, cluster: {server: 'https://b'}}]\n"
        "contexts: [{context: {}}, {name: 0x10, context: {cluster: 1.10, user: 007, namespace: 12}}]\n"
        "users: [{name: 007, user: {token: 12345678901234567890}}]\ncurrent-context: 0x10\n"
    )
    connection = opened(tmp_path, file)
    assert (connection.context, connection.namespace, connection.configuration.host) == (
        "0x10",
        "12",
        "https://a",
    )
    assert connection.credentials().headers == [("authorization", "Bearer 12345678901234567890")]


def test_service_account_of_a_pod_is_used_without_a_kubeconfig(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    pki = make_pki(tmp_path / "pki")
    monkeypatch.setattr(kubeconfig_module, "SERVICE_ACCOUNT", tmp_path)
    (tmp_path / "token").write_text("of-the-pod")
    (tmp_path / "namespace").write_text("etcd\n")
    pki.ca.rename(tmp_path / "ca.crt")
    place = {"KUBERNETES_SERVICE_HOST": "fd00::1", "KUBERNETES_SERVICE_PORT": "6443"}
    for files in (tmp_path / "absent", Path(os.devnull)):
        connection = opened(tmp_path, files, **place)
        assert (connection.context, connection.namespace) == ("in-cluster", "etcd")
        assert connection.configuration.host == "https://[fd00::1]:6443"
        assert connection.credentials().headers == [("authorization", "Bearer of-the-pod")]


# -- OIDC --------------------------------------------------------------------------------------


def id_token(expires: float, name: str) -> str:
    parts = ({"alg": "none"}, {"exp": int(expires), "name": name})
    return (
        ".".join(base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") for part in parts)
        + ".x"
    )


@contextlib.contextmanager
def issuer(root: Path) -> Iterator[tuple[str, Path, list[str]]]:
    """Run a fake OpenID issuer on loopback. Yield its URL, its CA and the refresh tokens it received.

    Each refresh token is accepted once. ID tokens are unsigned, so this does not prove that an API server
    accepts them.
    """
    pki, given, good = make_pki(root), [], ["refresh-1"]

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            if self.path.startswith("/deep"):
                self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + b"[" * 100_000)
            else:
                self.answer(200, {"token_endpoint": f"{url}/token"})

        def do_POST(self) -> None:
            asked = parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
            given.append(asked["refresh_token"][0])
            if given[-1] != good[-1]:
                return self.answer(400, {"error": "invalid_grant", "error_description": "used before"})
            good.append(f"refresh-{len(good) + 1}")
            fresh = id_token(time.time() + 3600, good[-1])
            return self.answer(
                200,
                {"access_token": "a", "token_type": "Bearer", "id_token": fresh, "refresh_token": good[-1]},
            )

        def answer(self, status: int, body: dict[str, str]) -> None:
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

        def log_message(self, *args: object) -> None:
            """Suppress request logging."""

    with serving(Handler, pki) as url:
        yield url, pki.ca, given


def test_expired_oidc_token_is_renewed_and_new_refresh_token_is_saved(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with issuer(tmp_path / "pki") as (url, ca, given):
        config = {
            "idp-issuer-url": url,
            "idp-certificate-authority": str(ca),
            "client-id": "kube",
            "client-secret": "s",
            "id-token": id_token(time.time() - 60, "old"),
            "refresh-token": "refresh-1",
        }
        file = kubeconfig(tmp_path / "c", "c", {"auth-provider": {"name": "oidc", "config": config}})
        for _ in range(2):
            (header,) = opened(tmp_path, file).credentials().headers
            assert header[0] == "authorization" and "old" not in header[1]
        assert given == ["refresh-1"]
        kept = yaml.safe_load(file.read_text())["users"][0]["user"]["auth-provider"]["config"]
        assert kept["refresh-token"] == "refresh-2" and stat.S_IMODE(file.stat().st_mode) == 0o600
        stale = kubeconfig(tmp_path / "s", "s", {"auth-provider": {"name": "oidc", "config": config}})
        assert "could not be renewed: (invalid_grant) used before (log in again)" in refusal(tmp_path, stale)
        hostile = {**config, "idp-issuer-url": f"{url}/deep"}
        file = kubeconfig(tmp_path / "h", "h", {"auth-provider": {"name": "oidc", "config": hostile}})
        assert "could not be renewed: JSON is nested too deeply" in refusal(tmp_path, file)
        # Without a CA in the kubeconfig, the system's CAs are used for every request.
        public = {**config, "refresh-token": "refresh-2", "idp-certificate-authority": ""}
        del public["client-secret"]
        file = kubeconfig(tmp_path / "p", "p", {"auth-provider": {"name": "oidc", "config": public}})
        assert "certificate verify failed" in refusal(tmp_path, file)
        monkeypatch.setenv("SSL_CERT_FILE", str(ca))
        assert "old" not in opened(tmp_path, file).credentials().headers[0][1]
    assert "could not be renewed" in refusal(tmp_path, stale)


PASTED = "clusters:\n- name: my\xa0cluster\n  cluster:\n    server: https://a:1\nkind: Config\n"


@pytest.mark.parametrize(
    ("old", "new"),
    [(" ", "\xa0"), ("  ", " \xa0"), (": ", ":\t"), ("\n", "\xa0\r\n"), ("\n", "\t\n\t\n\t# note\n")],
)
def test_tabs_and_no_break_spaces_between_values_are_accepted(old, new):
    assert parse(PASTED.replace(old, new)) == parse(PASTED)
    assert parse(PASTED)["clusters"][0]["name"] == "my\xa0cluster"


@pytest.mark.parametrize(
    ("old", "new", "line"),
    [
        ("  cluster", "\tcluster", 3),
        ("    s", "\ts", 4),
        ("    s", "  \ts", 4),
        ("- ", "-\t", 2),
        ("kind", "\tkind", 5),
    ],
)
def test_indentation_with_a_tab_is_named(old, new, line):
    with pytest.raises(ValueError, match=f"^line {line}: it is indented with a tab; use spaces$"):
        parse(PASTED.replace(old, new))


def test_ca_file_that_is_removed_while_connecting_is_a_provider_error(tmp_path, monkeypatch):
    monkeypatch.setattr("etcdtui.providers.kube.connection.login.pem_file", lambda *_: f"{tmp_path}/gone.pem")
    with pytest.raises(ProviderError, match=r"gone\.pem: No such file"):
        ca_file(None, tmp_path)
