"""A profile's ``bootstrap`` section: parsing, error messages, and its reference in the docs."""

from pathlib import Path

import pytest

from etcdtui.config.bootstrap import section_of
from etcdtui.config.load import load
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.config.writer import with_profile
from etcdtui.model.bootstrap.fields import About, SettingKind, settings_of
from etcdtui.model.bootstrap.plan import (
    BinarySource,
    Bootstrap,
    Discovery,
    HostsBootstrap,
    KubeBootstrap,
    MemberPlan,
    PodAntiAffinity,
    ReleasePlan,
    Runner,
    Tls,
)
from tests.config.files import EXAMPLE, SSH, complaint, write

DOCUMENT = Path(__file__).parents[2] / "docs/bootstrap.md"
KUBE = "profiles: {p: {kind: kube, bootstrap: {%s}}}\n"


def test_members_default_to_the_hosts_unless_listed(tmp_path: Path) -> None:
    profile = load(write(tmp_path, SSH % "run: process, tls: generated")).profiles["p"]
    assert isinstance(profile, SshProfile)
    plan = profile.bootstrap
    assert plan is not None
    assert plan.members == (MemberPlan("u@a:22", "a"), MemberPlan("b", "b"), MemberPlan("c", "c"))
    assert (plan.runner, plan.tls, plan.discovery.by) == (Runner.PROCESS, Tls.GENERATED, Discovery.STATIC)
    text = (
        "members: [{host: b, name: x, address: 10.0.0.1, client_port: 3379, peer_port: 3380}], "
        "release: {version: v3.5.21, tarball: e.tgz, sha256: %s}, unit: kv, settings: {a: 1, b: yes, c: 1h}"
    )
    profile = load(write(tmp_path, SSH % (text % ("AB" * 32)))).profiles["p"]
    assert isinstance(profile, SshProfile)
    plan = profile.bootstrap
    assert plan is not None
    assert plan.members == (MemberPlan("b", "x", "10.0.0.1", 3379, 3380),)
    assert plan.release == ReleasePlan("3.5.21", BinarySource.TARBALL, str(tmp_path / "e.tgz"), "ab" * 32)
    assert plan.unit == "kv.service"
    assert plan.settings == {"a": 1, "b": True, "c": "1h"}


@pytest.mark.parametrize("profile", [SSH, KUBE], ids=["ssh", "kube"])
@pytest.mark.parametrize(
    ("name", "written", "expected"),
    [
        ("quota-backend-bytes", '"8000000000"', 8_000_000_000),
        ("quota-backend-bytes", "8000000000", 8_000_000_000),
        ("quota-backend-bytes", "'-1'", -1),
        ("quota-backend-bytes", "8GiB", 8 << 30),
        ("election-timeout", '" 2000"', 2000),
        ("grpc-keepalive-interval", "5s", 5 * 10**9),
        ("grpc-keepalive-interval", "5000000000", 5 * 10**9),
        ("pre-vote", '"True"', True),
        ("pre-vote", "'no'", False),
        ("pre-vote", "false", False),
        ("socket-reuse-port", '"true"', True),
        ("auto-compaction-retention", '"0"', "0"),
        ("auto-compaction-retention", "12", "12"),
        ("unknown", '"12"', "12"),
    ],
)
def test_setting_gets_the_type_that_etcd_reads(tmp_path, profile, name, written, expected):
    plan = load(write(tmp_path, profile % f"settings: {{{name}: {written}}}")).profiles["p"].bootstrap
    assert repr(plan.settings[name]) == repr(expected)


def test_statefulset_settings_are_parsed(tmp_path: Path) -> None:
    text = "members: 5, image: 'e:v3.4.29', storage: none, pod_anti_affinity: required, run_as_user: 0"
    profile = load(write(tmp_path, KUBE % text)).profiles["p"]
    assert isinstance(profile, KubeProfile)
    plan = profile.bootstrap
    assert plan is not None
    assert (plan.members, plan.storage, plan.pod_anti_affinity, plan.run_as_user) == (
        5,
        "",
        PodAntiAffinity.REQUIRED,
        0,
    )


@pytest.mark.parametrize(
    ("text", "line"),
    [
        (SSH % "tsl: generated", "tsl: unknown key; did you mean tls?"),
        (
            SSH % "tls: genrated",
            "tls: expected one of none, generated, provided, auto; did you mean generated?",
        ),
        (
            SSH % "tls: provided, provided: {ca: a, cert: b, key: c}",
            "tls: members will verify client certificates: set tls in the profile",
        ),
        (SSH % "members: 3", "members: expected a list of members, got a number"),
        (
            SSH % "members: [{host: d}]",
            "members[0].host: not in the profile's hosts; expected one of b, c, u@a:22",
        ),
        (SSH % "members: [{name: d}]", "members[0]: expected the key host"),
        (
            SSH % "members: [{host: b, peer_port: 2379}]",
            "members[0].peer_port: 2379 on b is taken by b's client port",
        ),
        (
            SSH % "release: {url: x, tarball: y}",
            "release.url: expected only one of tarball and url",
        ),
        (
            SSH % "settings: {a: [1]}",
            "settings.a: expected text, a number, true or false, got a list",
        ),
        (SSH % "settings: {snapshot-count: many}", "settings.snapshot-count: expected a whole number"),
        (SSH % "settings: {pre-vote: maybe}", "settings.pre-vote: expected true or false"),
        (SSH % "settings: {name: a}", "settings.name: set by the member table; remove it here"),
        (
            KUBE % "secrets: [a]",
            "secrets: expected two Secrets, one for clients and one for peers",
        ),
        (
            KUBE % "tls: provided, secrets: [a, b]",
            "tls: members will verify client certificates: set tls or tls_secret in the profile",
        ),
        (KUBE % "members: 0", "members: expected an integer from 1 to 99, got 0"),
        (
            KUBE % "version: 3.5",
            "version: expected etcd's version in quotes, got a number (put it in quotes)",
        ),
    ],
)
def test_each_error_is_one_line_that_names_its_key(tmp_path: Path, text: str, line: str) -> None:
    assert complaint(tmp_path, text) == f"config.yaml:1: profiles.p.bootstrap.{line}"


def test_bootstrap_section_survives_a_write_and_read_round_trip(tmp_path: Path) -> None:
    """Covers every key in config.example.yaml."""
    seen = 0
    for profile in load(EXAMPLE).profiles.values():
        if isinstance(profile, SshProfile | KubeProfile) and profile.bootstrap is not None:
            hosts = {"hosts": list(profile.hosts)} if isinstance(profile, SshProfile) else {}
            mapping = {"kind": profile.kind, **hosts, "bootstrap": section_of(profile.bootstrap)}
            again = with_profile(tmp_path / "config.yaml", "again", mapping).profile
            assert isinstance(again, SshProfile | KubeProfile) and again.bootstrap == profile.bootstrap
            seen += 1
    assert seen == 2


def row(about: About) -> str:
    """Format a setting as a row of the reference table."""
    # In the file, the release source is the key, and its path or URL is the value.
    keys = [f"release.{source}" for source in BinarySource] if about.key == "release.where" else [about.key]
    default = str(about.default).lower() if about.kind is SettingKind.BOOL else about.default
    shown = f" `{default}`" if isinstance(default, str | int) and default != "" else ""
    return f"| {', '.join(f'`{key}`' for key in keys)} | {about.label} |{shown} | {about.help} |".replace(
        "|  |", "| |"
    )


def test_docs_reference_matches_the_setting_descriptions() -> None:
    """After changing a description, copy the new rows from this test's failure output to the docs."""
    expected = []
    for plan in (Bootstrap(), HostsBootstrap(), MemberPlan(), KubeBootstrap()):
        rows = [row(about) for about, _ in settings_of(plan) if about.key != "release.source"]
        expected += [line for line in rows if line not in expected]
    section = DOCUMENT.read_text().partition("## Profile")[2].partition("\n## ")[0]
    assert [line for line in section.splitlines() if line.startswith("| `")] == expected
