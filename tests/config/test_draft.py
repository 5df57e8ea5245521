"""Values entered in the wizard survive being saved as a profile and loaded again."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.config.draft import Draft
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.config.writer import with_profile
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
