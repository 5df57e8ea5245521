"""With the same ssh_config, etcdtui must reach exactly the same real sshds as OpenSSH's ssh."""

import contextlib
import os
import random
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.errors import EtcdtuiError
from etcdtui.providers.base import NoPrompter
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.route import HopResolver
from etcdtui.providers.ssh.connection.secrets import Secrets
from tests.support.sshd import USER, Sshd, keygen, listens, sshds
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

SEEDS = int(os.environ.get("ETCDTUI_SSH_SEEDS", "12"))
WAIT = 30.0
CARRY = "bash -c 'exec 3<>/dev/tcp/%h/%p; cat <&3 & exec cat >&3'"


class World:
    """Three servers, an agent and several keys. Each server accepts one key and some certificates."""

    def __init__(self, root: Path, servers: list[Sshd], agent: Path) -> None:
        self.root, self.servers, self.agent = root, servers, agent
        self.keys = [keygen(root / f"key{number}") for number in range(4)]
        self.authority = keygen(root / "authority")
        sign = ["ssh-keygen", "-q", "-s", str(self.authority), "-I", "someone"]
        subprocess.run([*sign, "-n", USER, f"{self.keys[3]}.pub"], check=True)
        for number, server in enumerate(servers):
            server.authorize(self.keys[number])
            names = ["-h", "-n", "127.0.0.1,known", str(server.root / "host_key.pub")]
            subprocess.run([*sign, *names], check=True)
            server.stop()
            server.more = (
                f"HostCertificate {server.root}/host_key-cert.pub\nTrustedUserCAKeys {self.authority}.pub\n"
                f"MaxAuthTries {3 + number}"
            )
            server.start()
        # Copies of only the public keys, to select keys that are in the agent.
        for key in self.keys:
            (root / f"{key.name}-half.pub").write_text(Path(f"{key}.pub").read_text())

    def ssh(self, config: Path, host: str) -> object:
        """Run ``ssh HOST true``."""
        before, quiet = self._logged(), subprocess.DEVNULL
        argv = ["ssh", "-F", str(config), host, "true"]
        process = subprocess.Popen(argv, stdin=quiet, stdout=quiet, stderr=quiet, start_new_session=True)
        code = process.wait(scaled_timeout(60))
        with contextlib.suppress(ProcessLookupError):
            # A ProxyCommand may outlive ssh.
            os.killpg(process.pid, signal.SIGTERM)
        return self._result(before) if code == 0 else None

    def console(self, config: Path, host: str) -> tuple[object, str]:
        """Connect with etcdtui's client. Returns the result and the error message, if any."""
        before, link, secrets = self._logged(), None, Secrets(NoPrompter())
        try:
            for hop in HopResolver(SshProfile(name="x", hosts=(host,), ssh_config=config)).hops(host):
                link = Connection(hop, link, secrets)
            assert link is not None
            link.transport(WAIT)
            return self._result(before), ""
        except EtcdtuiError as error:
            return None, str(error)
        finally:
            for each in link.chain() if link else ():
                each.close()

    def _logged(self) -> list[tuple[int, list[str]]]:
        """Return each server's connection count and the keys it has accepted."""
        logs = [server.log.split("\n") for server in self.servers]
        return [
            (sum(line.startswith("Connection from ") for line in log),
             [line.partition("ssh2: ")[2] for line in log if line.startswith("Accepted publickey ")])
            for log in logs
        ]  # fmt: skip

    def _result(self, before: list[tuple[int, list[str]]]) -> list[list[str]]:
        """Return the keys that each server has accepted since `before`. Waits for sshd to log them."""

        def accepted() -> list[list[str]]:
            pairs = list(zip(before, self._logged(), strict=True))
            keys = [new[1][len(old[1]) :] for old, new in pairs]
            is_complete = [len(key) for key in keys] == [new[0] - old[0] for old, new in pairs]
            return keys if any(keys) and is_complete else []

        return wait_until(accepted, "sshd logs the keys", WAIT)


@contextlib.contextmanager
def agent_with(folder: Path) -> Iterator[Path]:
    sock = folder / "agent"
    process = subprocess.Popen(["ssh-agent", "-D", "-a", str(sock)], stdout=subprocess.DEVNULL)
    try:
        wait_until(lambda: listens(sock), "the agent listens", WAIT)
        yield sock
    finally:
        process.terminate()
        process.wait(scaled_timeout(10))


@pytest.fixture(scope="module")
def world(tmp_path_factory: pytest.TempPathFactory) -> Iterator[World]:
    root = tmp_path_factory.mktemp("as-ssh")
    with sshds(root, 3) as servers, agent_with(root) as sock:
        made = World(root, servers, sock)
        environ = {**os.environ, "SSH_AUTH_SOCK": str(sock)}
        # Load unrelated keys first, enough to reach the servers' MaxAuthTries.
        strangers = [keygen(root / f"stranger{number}") for number in range(3)]
        loaded = [str(key) for key in (*strangers, made.keys[1], made.keys[3])]
        subprocess.run(["ssh-add", "-q", *loaded], env=environ, check=True)
        yield made


def write_config(world: World, chance: random.Random, file: Path) -> str:
    """Write a random ssh_config with realistic options, and return the host to connect to."""
    pick = chance.choice
    blocks = []
    for number, server in enumerate(world.servers):
        key, other = world.keys[number], pick(world.keys)
        known = file.with_name(f"{file.name}-known{number}")
        known.write_text(known_hosts(world, chance, number))
        way = {
            0: ["ProxyJump s1", "ProxyJump s2,s1", "ProxyJump none", "ProxyCommand none", "ProxyJump s2"],
            1: ["ProxyJump s2", f"ProxyCommand {CARRY}", "ProxyCommand none", "", ""],
            2: ["", "", "ProxyCommand none", f"ProxyCommand {CARRY}", "ProxyJump none"],
        }[number]
        identities = [
            [f"IdentityFile {key}"], [f"IdentityFile {other}", f"IdentityFile {key}"],
            [f"IdentityFile {key.parent}/%n-%r", f'IdentityFile "{key}"'], [f"IdentityFile={key}-half.pub"],
            [f"CertificateFile {world.keys[3]}-cert.pub", f"IdentityFile {other}"],
            [f"IdentityFile {world.keys[3]}"], [],
        ]  # fmt: skip
        lines = [
            "HostName 127.0.0.1" + pick(["", " # moved in May"]), f"Port {server.port}", pick(way),
            *pick(identities), f"IdentitiesOnly {pick(['yes', 'no', 'no'])}",
            f"IdentityAgent {pick([world.agent, world.agent, 'none', '$NO_SUCH_AGENT'])}",
            f"UserKnownHostsFile {pick(['/dev/null ', ''])}{known}",
            f"StrictHostKeyChecking {pick(['yes', 'yes', 'ask', 'accept-new'])}",
            pick([*[""] * 6, *["HostKeyAlias known"] * 2, "AddressFamily inet", "AddressFamily inet6"]),
            pick(["", "", "", "", "NoHostAuthenticationForLocalhost yes", "BindAddress 127.0.0.2"]),
            pick(["", "", "", f"RevokedHostKeys {world.root}/sshd-{world.servers[0].port}/host_key.pub"]),
        ]  # fmt: skip
        chance.shuffle(lines)
        head = pick([f"Host s{number}", f"Match originalhost s{number}", f'Match exec "test %n = s{number}"'])
        blocks.append("\n".join([head, *(f"\t{line}" for line in lines if line)]))
    chance.shuffle(blocks)
    more = file.with_name(f"{file.name}-more")
    more.write_text(blocks.pop())
    blocks.insert(0, f"Include {more}*")
    end = pick(
        ["", "Match final all\n\tIdentityFile ~/.ssh/nothing\n", "Match all\n\tConnectTimeout 1m30s\n"]
    )
    text = pick(["", "# Zug\xe4nge\r\n"]) + "\n".join(blocks) + f"\n{end}Host *\n\tUser {USER}\n"
    file.write_bytes(text.encode("latin-1"))
    return pick(["s0", "s0", "s1", "s2"])


def known_hosts(world: World, chance: random.Random, number: int) -> str:
    """Return random known_hosts entries for a server: valid, wrong, other port, hashed, CA or revoked."""
    server, other = world.servers[number], world.servers[(number + 1) % 3]
    right, wrong = (item.known_hosts_line.partition(" ")[2] for item in (server, other))
    here, usual, named = f"[127.0.0.1]:{server.port}", "127.0.0.1", "known"
    authority = Path(f"{world.authority}.pub").read_text()
    lines = [
        f"{here},{named} {right}", f"{here},{named} {right}", f"{usual},{named} {right}",
        f"*,!{here} {right}", f"{here} {wrong}", f"{usual} {wrong}",
        f"@cert-authority {here},{named} {authority}",
        f"@cert-authority {usual} {authority}", f"@revoked {here} {right}", f"@revoked * {authority}", "",
    ]  # fmt: skip
    # The first three entries are valid, so that most hosts are reachable.
    some = (
        chance.sample(lines, chance.choice([1, 2, 3]))
        if chance.random() < 0.4
        else [chance.choice(lines[:3])]
    )
    text = "".join(some)
    if chance.random() < 0.3:
        file = world.root / "hashed"
        file.write_text(text)
        subprocess.run(["ssh-keygen", "-q", "-H", "-f", str(file)], capture_output=True, check=False)
        text = file.read_text()
    return text


@pytest.mark.timeout(300)
@pytest.mark.slow
def test_client_reaches_the_same_hosts_as_openssh(
    world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Both clients must take the same route with the same keys, or both must fail."""
    monkeypatch.setenv("SSH_AUTH_SOCK", str(world.agent))
    reached = 0
    for seed in range(SEEDS):
        configs = [tmp_path / f"{seed}-{who}" for who in ("ssh", "console")]
        # Use two identical configurations, because each client adds keys to its own known_hosts.
        host, _ = [write_config(world, random.Random(seed), file) for file in configs]
        theirs = world.ssh(configs[0], host)
        ours, why = world.console(configs[1], host)
        assert ours == theirs, f"seed {seed}, {host}: {why}\n{configs[1].read_text('latin-1')}"
        reached += theirs is not None
    assert 0 < reached < SEEDS
