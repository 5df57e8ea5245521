"""Compares the route to a host with OpenSSH's own interpretation of the same configuration."""

import os
import pwd
import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui.config.remote import SshHost, SshProfile
from etcdtui.errors import ConfigError, UsageError
from etcdtui.providers.ssh.connection.hop import HostSpec, parse_host
from etcdtui.providers.ssh.connection.route import HopResolver, _as_account
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing

CONFIG = """\
Include {more}/*.conf
Match user admin
    Port 2200
Host web-*
    HostName %h.example.net
    User deploy
    IdentityFile ~/.ssh/%h_%r
    IdentityFile ~/.ssh/second
    CertificateFile ~/.ssh/one-cert.pub
    CertificateFile "~/.ssh/%h-cert.pub"
    IdentitiesOnly yes
    ConnectTimeout 7
    ServerAliveInterval 2
    StrictHostKeyChecking yes
    UserKnownHostsFile ~/.ssh/known_web /dev/null
Host web-db !web-2
    Port 2222
Match originalhost dynamic,other exec "test %n = dynamic && echo told >&2"
    HostName 10.0.0.7
    Port 2207
Match originalhost dynamic !exec "exit 1"
    User always
Match host 10.0.0.7 user nobody-there
    Port 1
Match originalhost own exec "test %u = {own} && test %d = {home}" localuser "{own}" user "{own}"
    Port 2208
Host inner
    HostName 10.0.0.9
    StrictHostKeyChecking accept-new
    ProxyJump ops@edge:2201,mid
Host commanded
    ProxyCommand nc -x proxy %h %p
    StrictHostKeyChecking no
Host *
    User everyone
    HashKnownHosts yes
"""
INCLUDED = "Host edge\n    HostName edge.example.net\nHost mid\n    HostName 10.0.0.2\n    User hop\n"


@pytest.fixture
def config(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Set a misleading HOME and LOGNAME, as after plain ``su``. ssh uses only the passwd entry."""
    own = pwd.getpwuid(os.getuid())
    monkeypatch.setenv("HOME", str(tmp_path / "elsewhere"))
    monkeypatch.setenv("LOGNAME", "somebody")
    more = tmp_path / "more"
    more.mkdir()
    (more / "a.conf").write_text(INCLUDED)
    file = tmp_path / "config"
    file.write_text(CONFIG.format(more=more, own=own.pw_name, home=own.pw_dir))
    return file


def openssh(config: Path, host: str, *words: str) -> dict[str, list[str]]:
    """Return the options that ``ssh -G`` prints for a host."""
    if shutil.which("ssh") is None:
        missing("ssh", "apt-get install openssh-client")
    argv = ["ssh", "-F", str(config), *words, "-G", host]
    done = subprocess.run(argv, capture_output=True, text=True, timeout=scaled_timeout(10), check=True)
    out: dict[str, list[str]] = {}
    for line in done.stdout.splitlines():
        key, _, value = line.partition(" ")
        out.setdefault(key, []).append(value)
    return out


@pytest.mark.parametrize(
    "word",
    ["web-1", "web-2", "web-db", "admin@web-1", "edge", "inner", "commanded", "x", "dynamic", "other", "own"],
)
def test_hop_matches_the_output_of_ssh_g(config: Path, word: str) -> None:
    hop = HopResolver(SshProfile(name="x", ssh_config=config)).hops(word)[-1]
    theirs = openssh(config, word)
    assert (hop.host, str(hop.port), hop.user) == (
        theirs["hostname"][0],
        theirs["port"][0],
        theirs["user"][0],
    )
    assert hop.strict == (theirs["stricthostkeychecking"][0] == "true")
    assert hop.accept_new == (theirs["stricthostkeychecking"][0] in ("accept-new", "false"))
    assert hop.identities_only == (theirs["identitiesonly"][0] == "yes")
    assert hop.hash_known_hosts == (theirs["hashknownhosts"][0] == "yes")
    home = pwd.getpwuid(os.getuid()).pw_dir
    expand = [
        f.replace("~", home).replace("%h", hop.host).replace("%r", hop.user) for f in theirs["identityfile"]
    ]
    if word.endswith(("web-1", "web-2", "web-db")):
        assert list(hop.identity_files) == expand
        assert list(hop.known_hosts[:2]) == [
            f.replace("~", home) for f in theirs["userknownhostsfile"][0].split()
        ]
        assert (hop.connect_timeout, hop.alive_interval) == (7, 2)
        assert [name.rpartition("/")[2] for name in hop.certificate_files] == [
            "one-cert.pub",
            f"{hop.host}-cert.pub",
        ]
    if "proxycommand" in theirs:
        assert hop.proxy_command == theirs["proxycommand"][0].replace("%h", hop.host).replace("%p", "22")


def test_each_jump_host_has_its_own_user(config: Path) -> None:
    way = HopResolver(SshProfile(name="x", ssh_config=config)).hops("inner")
    assert [hop.label for hop in way] == ["ops@edge:2201", "hop@mid", "everyone@inner"]
    assert [hop.host for hop in way] == ["edge.example.net", "10.0.0.2", "10.0.0.9"]


def test_jump_in_the_profile_overrides_ssh_config(config: Path) -> None:
    way = HopResolver(SshProfile(name="x", ssh_config=config, jump=("me@edge",))).hops("inner")
    assert [hop.label for hop in way] == ["me@edge", "everyone@inner"]


def test_profile_can_define_the_route_without_ssh_config(tmp_path: Path) -> None:
    empty = tmp_path / "empty"
    empty.touch()
    profile = SshProfile(
        name="x",
        ssh_config=empty,
        user="op",
        identity_file=Path("/k/id"),
        known_hosts=Path("/k/known"),
        connect_timeout=3,
        jump=("bastion:2200",),
        host_settings={
            "a": SshHost(address="10.1.1.1", port=2022, jump=()),
            "bastion": SshHost(user="gate", identity_file=Path("/k/gate")),
        },
    )
    route = HopResolver(profile)
    # A host's empty `jump` means a direct connection, overriding the profile's.
    (a,) = route.hops("a")
    assert (a.host, a.port, a.user, a.identity_files) == ("10.1.1.1", 2022, "op", ("/k/id",))
    bastion, b = route.hops("root@b")
    assert (bastion.label, bastion.identity_files, bastion.known_hosts) == (
        "gate@bastion:2200",
        ("/k/gate",),
        ("/k/known",),
    )
    assert (b.user, b.connect_timeout) == ("root", 3)


def test_invalid_hosts_loops_and_broken_files_give_clear_errors(tmp_path: Path) -> None:
    for text in ("", "a b", "host:0", "host:99999", "user@"):
        with pytest.raises(UsageError, match="is not a host"):
            parse_host(text)
    assert parse_host("ssh://u@[::1]:22").host == "::1"
    assert parse_host("jane@corp.example@db:2200") == HostSpec("db", "jane@corp.example", 2200)
    loop = tmp_path / "loop"
    loop.write_text("Host a\n ProxyJump b\nHost b\n ProxyJump a\n")
    with pytest.raises(UsageError, match="loop"):
        HopResolver(SshProfile(name="x", ssh_config=loop)).hops("a")
    loop.write_text("Host *.dc1\n ProxyJump gate.%h\n")
    with pytest.raises(UsageError, match=r"^db\.dc1: more than 8 hops") as endless:
        HopResolver(SshProfile(name="x", ssh_config=loop)).hops("db.dc1")
    assert endless.value.hint == "set `ProxyJump none` for gate.db.dc1"
    broken = tmp_path / "broken"
    broken.write_text("Host a\nnonsense\n")
    with pytest.raises(ConfigError, match=r"^ssh -G a: .*broken line 2: .*nonsense"):
        HopResolver(SshProfile(name="x", ssh_config=broken)).hops("a")
    with pytest.raises(ConfigError, match="no such file"):
        HopResolver(SshProfile(name="x", ssh_config=tmp_path / "none"))


def test_host_name_with_shell_characters_is_never_passed_to_a_command(tmp_path: Path) -> None:
    """Host names can come from a cluster's member list, which is untrusted."""
    file = tmp_path / "config"
    for text in ("Host *\n ProxyCommand nc %h %p\n", 'Match exec "test %h"\n Port 1\n'):
        file.write_text(text)
        route = HopResolver(SshProfile(name="x", ssh_config=file))
        for name in ("x;touch", "$(touch)", "`touch`", "-oProxy"):
            with pytest.raises(UsageError, match="given to"):
                route.hops(name)
        route.hops("fd00::1")


def fake_ssh(folder: Path, monkeypatch: pytest.MonkeyPatch, script: str) -> None:
    """Put a fake ssh script first on PATH."""
    (folder / "bin").mkdir()
    program = folder / "bin" / "ssh"
    program.write_text(f"#!/bin/sh\n{script}\n")
    program.chmod(0o755)
    monkeypatch.setenv("PATH", f"{program.parent}:{os.environ['PATH']}")


def test_each_host_is_resolved_once_and_in_parallel(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    ssh, asked, file = shutil.which("ssh"), tmp_path / "asked", tmp_path / "config"
    # Each of the first three calls waits for the other two.
    meet = f"""case "$*" in *jump) ;; *) while [ $(wc -l <{asked}) -lt 3 ]; do sleep 0.02; done ;; esac"""
    fake_ssh(tmp_path, monkeypatch, f'echo "$*" >>{asked}\n{meet}\nexec {ssh} "$@"')
    file.write_text("Host n*\n ProxyJump jump\n")
    route = HopResolver(SshProfile(name="x", hosts=("n1", "n2", "n3"), ssh_config=file))
    for _ in range(2):
        assert [hop.name for host in ("n1", "n2", "n3") for hop in route.hops(host)] == [
            "jump", "n1", "jump", "n2", "jump", "n3",
        ]  # fmt: skip
    assert len(asked.read_text().splitlines()) == 4


def test_only_the_profile_is_used_without_ssh_or_a_passwd_entry(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def nobody(uid: int) -> pwd.struct_passwd:
        raise KeyError(uid)

    file = tmp_path / "config"
    file.write_text("Host a\n User somebody\n")
    profile = SshProfile(name="x", ssh_config=file, host_settings={"a": SshHost(address="10.0.0.%h", port=7)})
    for why in (f"user ID {os.getuid()} has no passwd entry", "ssh is not installed"):
        with monkeypatch.context() as changed:
            if "passwd" in why:
                changed.setattr(pwd, "getpwuid", nobody)
            else:
                changed.setenv("PATH", str(tmp_path))
            route = HopResolver(profile)
            (hop,) = route.hops("a")
            assert why in route.config.note and hop.host == "10.0.0.a" and hop.port == 7
            assert hop.user != "somebody" and hop.identity_files[0].endswith("/.ssh/id_rsa")
            assert hop.known_hosts[0].endswith("/.ssh/known_hosts")


SSH_7_4 = """\
# Prints what OpenSSH 7.4, CentOS 7's, did for one file; it does not show that others are read.
case "$1" in
-v) printf 'debug1: %s\\r\\n' 'identity file /k/x type -1' 'certificate file /k/one two-cert.pub type -1' >&2
    exit 255 ;;
esac
cat <<E
user ops
hostname 10.0.0.7
port 2200
addressfamily any
hashknownhosts yes
identitiesonly yes
passwordauthentication no
pubkeyauthentication yes
stricthostkeychecking false
serveralivecountmax 3
serveraliveinterval 90
controlpath 0744300aad6fa5b4589eb074db04768a458d33e0
identityagent ~/agent-%r
identityfile ~/.ssh/%h-%C
globalknownhostsfile /etc/ssh/ssh_known_hosts /etc/ssh/ssh_known_hosts2
userknownhostsfile ~/.ssh/known one ~/.ssh/two
connecttimeout none
E
"""


def test_output_of_openssh_7_4_is_parsed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """That version does not expand tokens in file names, and omits certificates."""
    fake_ssh(tmp_path, monkeypatch, SSH_7_4)
    home = pwd.getpwuid(os.getuid()).pw_dir
    hop = HopResolver(SshProfile(name="x")).hops("db")[-1]
    assert (hop.user, hop.host, hop.port, hop.alive_interval) == ("ops", "10.0.0.7", 2200, 3)
    assert hop.agent == f"{home}/agent-ops"
    assert hop.identity_files == (f"{home}/.ssh/10.0.0.7-0744300aad6fa5b4589eb074db04768a458d33e0",)
    assert hop.certificate_files == ("/k/one two-cert.pub",)
    assert hop.known_hosts[:2] == (f"{home}/.ssh/known one", f"{home}/.ssh/two")
    assert (hop.strict, hop.accept_new, hop.identities_only, hop.hash_known_hosts) == (
        False,
        True,
        True,
        True,
    )
    assert hop.methods == ("publickey", "keyboard-interactive")


def test_only_the_first_jump_host_uses_its_own_proxy_settings(tmp_path: Path) -> None:
    """This matches ``ssh -J``. Tokens in a ProxyJump refer to the target host."""
    file = tmp_path / "config"
    file.write_text(
        "Host a\n ProxyJump %r@gate-%n,b\nHost gate-a b\n ProxyCommand carry %h %p %n %r %%\n"
        "Host c\n ProxyJump gate-a\n ProxyCommand never\nHost d\n ProxyCommand none\n"
        "Host *\n User ops\n ProxyJump d\n"
    )
    route = HopResolver(SshProfile(name="x", ssh_config=file, host_settings={"direct": SshHost(jump=())}))
    ways = {host: [(hop.name, hop.proxy_command) for hop in route.hops(host)] for host in ("a", "c", "d")}
    assert ways == {
        "a": [("gate-a", "carry gate-a 22 gate-a ops %"), ("b", ""), ("a", "")],
        "c": [("gate-a", "carry gate-a 22 gate-a ops %"), ("c", "")],
        "d": [("d", "")],
    }
    assert [hop.name for hop in route.hops("other")] == ["d", "other"]
    assert [hop.name for hop in route.hops("direct")] == ["direct"]


SEED = (
    "Host seed\n HostName 10.0.0.1\n User op\n Port 2200\n IdentityFile /k/seed\n HostKeyAlias one\n {way}\n"
)
INHERITED = [("gate", "gate", 22), ("op", "10.0.0.2", 2200)]


@pytest.mark.parametrize(
    ("more", "settings", "expected"),
    [
        ("", {}, INHERITED),
        ("Host *\n User everyone\n", {}, INHERITED),
        ("Host 10.0.0.*\n User subnet\n", {}, INHERITED),
        ("Host 10.0.0.1\n User other\n", {}, INHERITED),
        ("Host 10.0.0.2\n ServerAliveInterval 1\n", {}, INHERITED),
        ("Host n2\n HostName 10.9.9.9\n User stranger\n", {}, INHERITED),
        ("Host 10.0.0.2\n User own\n", {}, [("own", "10.0.0.2", 22)]),
        ("", {"user": "admin", "jump": ()}, [("admin", "10.0.0.2", 2200)]),
    ],
)
def test_host_inherits_from_the_seed_unless_it_has_its_own_entry(tmp_path, more, settings, expected):
    (tmp_path / "config").write_text(SEED.format(way="ProxyJump gate@gate") + more)
    route = HopResolver(SshProfile(name="p", hosts=("seed",), ssh_config=tmp_path / "config"))
    hops = route.hops("n2", SshHost(address="10.0.0.2", like="seed", **settings))
    assert [(hop.user, hop.host, hop.port) for hop in hops] == expected
    assert (hops[-1].name, hops[-1].key_alias) == ("n2", "")
    assert (hops[-1].identity_files == ("/k/seed",)) == (hops[-1].user != "own")


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("nc %h %p", [("10.0.0.2", "nc 10.0.0.2 2200")]),
        ("ssm i-1", [("10.0.0.1", "ssm i-1"), ("10.0.0.2", "")]),
    ],
)
def test_inherited_proxy_command_leads_to_the_new_host(tmp_path, command, expected):
    (tmp_path / "config").write_text(SEED.format(way=f"ProxyCommand {command}"))
    route = HopResolver(SshProfile(name="p", hosts=("seed",), ssh_config=tmp_path / "config"))
    hops = route.hops("n2", SshHost(address="10.0.0.2", like="seed"))
    assert [(hop.host, hop.proxy_command) for hop in hops] == expected


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_root_runs_a_command_as_the_caller_without_sudo(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "runuser").symlink_to(shutil.which("runuser") or pytest.skip("runuser is not installed"))
    monkeypatch.setenv("PATH", str(tmp_path))
    argv = [*_as_account("daemon"), "/bin/sh", "-c", "/usr/bin/id -un; echo $HOME"]
    assert subprocess.check_output(argv, text=True).split() == ["daemon", pwd.getpwnam("daemon").pw_dir]

    (tmp_path / "sudo").touch(mode=0o755)
    assert _as_account("daemon") == ("sudo", "-n", "-H", "-u", "daemon", "--")
