"""Ways to access hosts: passwords, an agent, several jump hosts, and running on the jump host itself."""

import hmac
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest
import yaml

from etcdtui.config.remote import SshHost, SshProfile
from etcdtui.errors import NodesLocked
from etcdtui.providers.ssh.connection.connection import Connection, Status
from etcdtui.providers.ssh.connection.route import HopResolver
from etcdtui.providers.ssh.connection.secrets import Secrets
from tests.cli.command import Cli
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Answers, opened
from tests.support.sshd import keygen, listens
from tests.support.timeouts import scaled_timeout
from tests.support.tmux import Console
from tests.support.tools import release
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(150)


@pytest.mark.parametrize("adds_a_host", [False, pytest.param(True, marks=pytest.mark.long)])
def test_login_and_sudo_passwords_are_asked_once(
    lab: Lab, cluster: LabCluster, tmp_path: Path, adds_a_host: bool
) -> None:
    """They never appear in a file or log."""
    prompter = Answers(pat="pat-secret")
    hosts = ("pat@n1", "pat@n2", "n3", "pat@n4")
    config = tmp_path / "config"
    text = lab.ssh_config.read_text()
    config.write_text("Host n1 n2\n    PubkeyAuthentication no\n" + text)
    # With a global timestamp, sudo caches credentials across sessions and does not ask a second time.
    lab["n4"].write("/etc/sudoers.d/remembers", "Defaults timestamp_type=global\n", 0o440)
    # World-readable, as installed by Debian's package.
    lab["n4"].write("/etc/default/etcd", "# ETCD_NAME=\n")
    with (
        lab["n4"].without("/etc/sudoers.d/remembers"),
        opened(lab, tmp_path, prompter=prompter, hosts=hosts, ssh_config=config) as seen,
    ):
        seen.settled()
        # Change the membership before restarting a node, because etcd requires all members connected for 5 s.
        if adds_a_host:
            seen.done("add-member", node="n4", name="fourth")
            assert seen.row("n4").member.name == "fourth"
            assert 'ETCD_NAME="fourth"' in lab["n4"].run("cat", "/etc/default/etcd")
            assert lab["n4"].run("stat", "-c", "%a %U", "/etc/default/etcd") == "600 etcd\n"
            seen.done("remove-member", "n4")
        # A restart needs root twice, for the stop and for the start.
        seen.done("restart-node", "n2")
    kinds = [prompt.split(" of ")[0] for prompt in prompter.prompts]
    # n1 is the template for n4, so its files are read with sudo too.
    assert sorted(kinds) == ["password"] * 2 + ["sudo password"] * (3 if adds_a_host else 1)
    output = (tmp_path / "audit.jsonl").read_text() + "".join(
        p.read_text() for p in (tmp_path / "plans").rglob("*") if p.is_file()
    )
    assert "pat-secret" not in output
    for name in ("n1", "n2", "n4"):
        assert "pat-secret" not in lab[name].run("journalctl", "--no-pager")
        assert lab[name].run("grep", "-rl", "pat-secret", "/etc", "/home", "/var/lib/etcd", check=False) == ""


CODES = "KbdInteractiveAuthentication yes\nPasswordAuthentication no\nPubkeyAuthentication no\n"


@contextmanager
def asking(lab: Lab) -> Iterator[None]:
    """Temporarily make n1 accept only keyboard-interactive authentication."""
    host = lab["n1"]
    host.write("/etc/ssh/sshd_config.d/codes.conf", CODES)
    host.run("systemctl", "reload", "ssh")
    try:
        yield
    finally:
        host.run("rm", "/etc/ssh/sshd_config.d/codes.conf")
        host.run("systemctl", "reload", "ssh")
        host.run("chpasswd", stdin="pat:pat-secret\n")


@contextmanager
def connection(lab: Lab, secrets: Secrets) -> Iterator[Connection]:
    """Connect to pat@n1 through the jump host."""
    link = None
    for hop in HopResolver(SshProfile(name="lab", ssh_config=lab.ssh_config)).hops("pat@n1"):
        link = Connection(hop, link, secrets)
    assert link is not None
    try:
        yield link
    finally:
        for each in link.chain():
            each.close()


@pytest.mark.long
def test_prompt_does_not_time_out_and_rejected_password_is_sent_only_once(lab: Lab) -> None:
    """Repeated failures lock an account, and automatic reconnects would quickly cause them."""
    host, asked = lab["n1"], list[str]()
    answer: str | None = "pat-secret"

    class Person(Answers):
        def ask_secret(self, prompt: str) -> str | None:
            asked.append(prompt.split(" ")[0])
            if len(asked) == 1:
                # Wait longer than the authentication timeout for keys.
                time.sleep(17)
            return answer

    def failures() -> int:
        return host.run("journalctl", "--no-pager").count("pam_unix(sshd:auth): authentication failure")

    def attempts() -> int:
        return host.run("journalctl", "--no-pager").count("closed by authenticating user pat")

    secrets, before, tried = Secrets(Person()), failures(), attempts()
    with asking(lab), connection(lab, secrets) as link:
        link.transport(60)
        assert (asked, failures()) == (["password"], before)
        # The password changes while the user is away. The cached password is rejected exactly once.
        host.run("chpasswd", stdin="pat:another\n")
        answer = None
        link.transport(30).close()
        for number in range(1, 4):
            wait_until(lambda n=number: attempts() >= tried + n, f"attempt {number}", 30)  # type: ignore[misc]
            wait_until(lambda: link.status is Status.REFUSED, "the login is refused", 30)
            link.hurry()
        assert (asked[1:], failures()) == (["wrong"], before + 1)
        answer = "another"
        secrets.ask_again()
        link.hurry()
        wait_until(lambda: link.status is Status.UP, "the person is asked again", 30)


SEED = b"a seed of pat's token"


def code(count: int) -> str:
    """Return the HOTP code for a counter value (RFC 4226)."""
    digest = hmac.digest(SEED, count.to_bytes(8), "sha1")
    at = digest[-1] & 15
    return f"{(int.from_bytes(digest[at : at + 4]) & 0x7FFFFFFF) % 10**6:06}"


@pytest.mark.long
def test_one_time_code_is_asked_at_every_login_and_password_once(lab: Lab) -> None:
    """PAM accepts each code only once."""
    host, prompts = lab["n1"], list[str]()

    class Person(Answers):
        def ask_secret(self, prompt: str) -> str | None:
            prompts.append(prompt)
            return code(len(prompts)) if "One-time" in prompt else "pat-secret"

    before = host.run("cat", "/etc/pam.d/sshd")
    host.write("/etc/users.oath", f"HOTP pat - {SEED.hex()}\n", 0o600)
    host.write("/etc/pam.d/sshd", f"{before}\nauth required pam_oath.so usersfile=/etc/users.oath window=9\n")
    try:
        with asking(lab), connection(lab, Secrets(Person())) as link:
            link.transport(30).close()
            wait_until(lambda: link.reconnects == 1, "it is connected again", 30)
    finally:
        host.write("/etc/pam.d/sshd", before)
    assert [prompt.split(" ")[0] for prompt in prompts] == ["password", "One-time", "One-time"]


@contextmanager
def agent(folder: Path, key: Path) -> Iterator[Path]:
    """Run an ssh-agent with a key. Yield an ssh_config that names the agent's socket but no key file."""
    folder.mkdir()
    socket, config = folder / "socket", folder / "config"
    process = subprocess.Popen(["ssh-agent", "-D", "-a", str(socket)], stdout=subprocess.DEVNULL)
    try:
        wait_until(lambda: listens(socket), "the agent listens")
        env = {**os.environ, "SSH_AUTH_SOCK": str(socket)}
        subprocess.run(["ssh-add", "-q", str(key)], check=True, env=env)
        config.write_text(
            f"IdentityAgent {socket}\nIdentityFile {folder}/none\nMatch user nosudo\n    IdentitiesOnly yes\n"
        )
        yield config
    finally:
        process.terminate()
        process.wait(5)


@pytest.mark.long
def test_two_jump_hosts_with_separate_users_and_one_seed_host(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    """One jump host uses a key with a passphrase. The other one and the etcd hosts use a key in the agent."""
    key = keygen(tmp_path / "second", "correct horse")
    prompter = Answers(passphrase="correct horse")
    lab["n1"].run("sh", "-c", "cat >> /home/nosudo/.ssh/authorized_keys",
                  stdin=key.with_suffix(".pub").read_text())  # fmt: skip
    with agent(tmp_path / "agent", lab.key) as config, opened(
        lab, tmp_path, prompter=prompter, hosts=(f"op@{lab['n3'].address}",),
        jump=("ops@10.213.0.2", "nosudo@10.213.1.11"), ssh_config=config, known_hosts=lab.known_hosts,
        host_settings={"nosudo@10.213.1.11": SshHost(identity_file=key)},
    ) as seen:  # fmt: skip
        # The other hosts are discovered from the member list.
        seen.settled()
        ways = [
            [link.hop.label for link in host.connection.chain()] for host in seen.provider.hosts().values()
        ]
        assert all(way[:2] == ["ops@10.213.0.2", "nosudo@10.213.1.11"] for way in ways)
        assert len({id(host.connection.chain()[0]) for host in seen.provider.hosts().values()}) == 1
        seen.done("restart-node", "n2")
    assert len(prompter.prompts) == 1


def test_cli_works_from_outside_and_on_the_jump_host(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    """ "On the jump host" means that etcdtui runs in that machine's network namespace
    and connects directly.
    """
    config = tmp_path / "config.yaml"
    config.write_text(
        f"profiles:\n  prod: {{kind: ssh, hosts: [n1, n2, n3], ssh_config: {lab.ssh_config}}}\n"
        f"  asked: {{kind: ssh, hosts: [n1, n2, n3], ssh_config: {lab.ssh_config}, etcdctl: true}}\n"
    )
    home = lab.home(tmp_path / "home")
    etcdtui = [sys.executable, "-m", "etcdtui", "status", "--config", str(config)]
    hosts = ",".join(machine.address for machine in lab.nodes)
    for argv in (
        [*etcdtui, "prod"],
        [*etcdtui, "asked"],
        [*etcdtui, "--ssh", hosts, "-J", "ops@jump"],
        lab.jump.from_here(*etcdtui, "--ssh", hosts),
        lab.jump.from_here(*etcdtui, "--ssh", f"op@{lab.nodes[0].address}"),
    ):
        done = subprocess.run(
            argv, capture_output=True, text=True, timeout=30, check=False, stdin=subprocess.DEVNULL, env=home
        )
        assert done.returncode == 0, done.stderr
        assert "3 of 3 voters healthy" in done.stdout


@pytest.mark.long
def test_cluster_is_adopted_from_one_of_its_hosts(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    """The profile includes the hosts from the member list, so it still works if the first host is down."""
    home = lab.home(tmp_path / "home")
    cli = Cli(tmp_path, {name: home[name] for name in ("HOME", "PATH", "PYTHONPATH", "SSH_AUTH_SOCK")})
    file = cli.config("# mine\nprofiles: {}\n")
    done = cli("adopt", "prod", "--ssh", "n3", "-J", "ops@jump")
    assert done.returncode == 0, done.stderr
    assert f"3 members, etcd {release()}" in done.stderr
    profile = yaml.safe_load(done.stdout)["prod"]
    assert profile == yaml.safe_load(file.read_text())["profiles"]["prod"]
    assert profile["kind"] == "ssh" and profile["jump"] == ["ops@jump"]
    assert len(profile["hosts"]) == 3 and "n3" in profile["hosts"]
    # The nodes' systemd units are detected, so actions work.
    other = next(host for host in profile["hosts"] if host != "n3")
    done = cli("restart", other, "prod", "--yes")
    assert done.returncode == 0, done.stderr
    with closing(Console(tmp_path, "prod", ["launch", "prod"], cli.environ())) as console:
        console.wait_for("3 of 3 voters healthy")
        assert console.quit() < scaled_timeout(10)
        assert console.exit_code() == 0
    lab["n3"].run("systemctl", "stop", "ssh")
    try:
        rows = cli.json("status", "prod", "-o", "json")
    finally:
        lab["n3"].run("systemctl", "start", "ssh")
    assert sum(row["revision"] is not None for row in rows) == 2, rows


def test_host_lock_is_visible_to_a_console_of_another_user(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    """One user has passwordless sudo, and the other needs a sudo password."""
    hosts = tuple(f"pat@{name}" for name in ("n1", "n2", "n3"))
    with (
        opened(lab, tmp_path / "op") as first,
        opened(lab, tmp_path / "pat", hosts=hosts, prompter=Answers(sudo="pat-secret")) as second,
    ):
        first.settled()
        second.settled()
        for one, other in ((first, second), (second, first)):
            lock = one.provider.locking.lock_nodes("the first")
            with pytest.raises(NodesLocked):
                other.provider.locking.lock_nodes("the second")
            lock.release()


@pytest.mark.long
def test_hosts_with_slow_login_scripts_are_waited_for(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    """This applies to hosts on the command line and to discovered hosts, which are connected last."""
    slow, scripts = [lab["n2"], lab["n3"]], "/home/op/.bashrc"
    for machine in slow:
        machine.run("cp", scripts, f"{scripts}.before")
        machine.run("sed", "-i", "1i sleep 0.5", scripts)
    try:
        for named in (lab.nodes[:1], lab.nodes[:3]):
            hosts = ",".join(f"op@{machine.address}" for machine in named)
            argv = lab.jump.from_here(sys.executable, "-m", "etcdtui", "status", "--ssh", hosts)
            done = subprocess.run(
                argv, capture_output=True, text=True, timeout=60, check=False, env=lab.home(tmp_path / hosts)
            )
            assert "3 of 3 voters healthy" in done.stdout, done.stderr
            assert done.returncode == 0, done.stderr
    finally:
        for machine in slow:
            machine.run("mv", f"{scripts}.before", scripts)
