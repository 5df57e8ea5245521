"""Values entered in the wizard survive being saved as a profile and loaded again."""

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.config.draft import Draft, draft_of
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.config.writer import save, saved_keys, with_profile
from etcdtui.model.bootstrap.plan import HostsBootstrap, KubeBootstrap

ROWS = [{"host": "op@a:22"}, {"host": "b", "name": "b1", "peer_port": "3380"}, {"host": "c"}]


@pytest.mark.parametrize(
    "values",
    [
        {},
        {"discovery": "srv", "srv_domain": "kv.test", "tls": "generated", "run": "process"},
        {
            "discovery": "service",
            "discovery_endpoints": "x:1, http://y:2",
            "release.version": "v3.6.1",
            "auth": "yes",
        },
        {
            "tls": "provided",
            **dict.fromkeys(["provided.ca", "provided.cert", "provided.key"], __file__),
            "tls.cert": __file__,
            "tls.key": __file__,
        },
        {
            "release.source": "tarball",
            "release.tarball": __file__,
            "release.version": "3.6.1",
            "release.sha256": "AB" * 32,
            "unit": "kv",
            "install_dir": "/opt/kv",
        },
        {
            "kind": "kubernetes",
            "members": "5",
            "run_as_user": "0",
            "storage": "none",
            "pod_anti_affinity": "required",
        },
        {
            "kind": "kubernetes",
            "tls": "provided",
            "secrets": "one, two",
            "tls_secret": "mine",
            "image": "x/etcd:v3.4.23",
            "auth": "yes",
        },
    ],
)
def test_draft_survives_saving_and_loading(tmp_path: Path, values: dict[str, str]) -> None:
    draft = Draft({"name": "new", **values}, [dict(row) for row in ROWS])
    assert not [problem for problem in draft.problems() if problem.hard]
    profile = with_profile(tmp_path / "config.yaml", "new", draft.mapping()).profile
    assert isinstance(profile, SshProfile | KubeProfile)
    plan = draft.plan()
    assert isinstance(plan, HostsBootstrap | KubeBootstrap)
    assert profile.bootstrap == plan
    assert (profile.etcd_user if isinstance(profile, SshProfile) else profile.user) == (
        "root" if replace(plan).auth else ""
    )


def test_each_problem_is_reported_at_its_field_or_cell() -> None:
    rows = [{"host": "a", "client_port": "x"}, {"host": "a b"}, {}, {"host": "d", "address": "/"}]
    draft = Draft(
        {"name": "-", "tls": "some", "release.source": "tarball", "release.tarball": "/no/such"}, rows
    )
    errors = {problem.where: problem.text for problem in draft.problems() if problem.hard}
    assert errors["members[0].client_port"] == "expected an integer from 1 to 65535"
    assert "members[1].host" in errors and errors["members[2].host"] == "expected a host"
    assert "members[3].address" in errors and "members[2].name" not in errors
    assert errors["name"].startswith("expected letters") and errors["tls"].startswith("expected one of")
    assert errors["release.tarball"] == "file not found: /no/such" and "release.version" in errors


def test_version_comes_from_the_name_of_the_tarball(tmp_path: Path) -> None:
    tarball = tmp_path / "etcd-v3.6.17-linux-amd64.tar.gz"
    tarball.touch()
    draft = Draft({"release.source": "tarball", "release.tarball": str(tarball)}, ROWS)

    assert not [problem for problem in draft.problems() if problem.hard]
    assert draft.mapping()["bootstrap"]["release"]["version"] == "3.6.17"

    without_version = {"kind": "ssh", "hosts": ["a"], "bootstrap": {"release": {"tarball": str(tarball)}}}
    assert (
        with_profile(tmp_path / "c.yaml", "new", without_version).profile.bootstrap.release.version
        == "3.6.17"
    )


@pytest.mark.parametrize(
    ("values", "host", "expected"),
    [
        ({"tls": "none"}, "etcd-a", "listens on 0.0.0.0"),
        ({"tls": "none"}, "10.0.0.1", "anyone who can reach the members"),
        ({"tls": "none", "kind": "kubernetes"}, "", "any pod"),
        ({"tls": "none", "auth": "yes"}, "etcd-a", "the peer port, which needs no login"),
        ({"tls": "none"}, "127.0.0.1", ""),
        ({}, "etcd-a", ""),
        ({"kind": "kubernetes"}, "", ""),
        ({"auth": "yes"}, "etcd-a", ""),
    ],
)
def test_open_cluster_gets_a_warning(values: dict[str, str], host: str, expected: str) -> None:
    texts = [p.text for p in Draft(values, [{"host": host}]).problems() if p.where == "tls" and not p.hard]
    assert [expected in text for text in texts] == ([True] if expected else [])


def test_wizard_extends_the_profile_that_it_was_opened_from(tmp_path: Path) -> None:
    file = tmp_path / "config.yaml"
    keys = {"kind": "ssh", "hosts": ["a"], "jump": ["j"], "known_hosts": "known", "sudo": False}
    written = with_profile(file, "prod", keys)
    save(written)

    draft = draft_of(written.profile, saved_keys(file, "prod"), file)
    assert draft.extends_profile and draft.profile().known_hosts == written.profile.known_hosts

    extended = with_profile(file, draft.name, draft.mapping(), replace=True).profile
    assert [member.host for member in extended.bootstrap.members] == ["a"]
    assert replace(extended, bootstrap=None) == written.profile

    draft.values["name"] = "other"
    assert not draft.extends_profile


def test_wizard_takes_the_namespace_of_flags(tmp_path: Path) -> None:
    draft = draft_of(
        KubeProfile(name="ctx/db", context="ctx", namespace="db"), None, tmp_path / "config.yaml"
    )
    assert not draft.extends_profile
    assert {"kind": "kube", "context": "ctx", "namespace": "db"}.items() <= draft.mapping().items()


def test_default_image_asks_for_a_helper_image_and_the_profile_gets_it() -> None:
    def advice(**values: str) -> list[bool]:
        problems = Draft({"kind": "kubernetes", **values}).problems()
        return [problem.hard for problem in problems if problem.where == "helper_image"]

    assert advice() == [False]
    assert advice(helper_image="busybox") == advice(image="example.net/etcd:v3.6.17") == []
    assert Draft({"kind": "kubernetes", "helper_image": "busybox"}).mapping()["helper_image"] == "busybox"


@pytest.mark.parametrize("kind", ["hosts", "kubernetes"])
def test_wizard_saves_generated_certificates_by_default(kind: str) -> None:
    assert Draft({"kind": kind}, ROWS).mapping()["bootstrap"]["tls"] == "generated"
