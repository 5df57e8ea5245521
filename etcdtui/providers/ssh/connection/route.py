"""Resolves the chain of SSH hops to a host from the profile and ssh_config."""

import os
import re
import shlex
import shutil
from collections.abc import Iterable
from concurrent.futures import Future
from dataclasses import replace
from pathlib import Path

from etcdtui.config.remote import SshHost, SshProfile
from etcdtui.errors import UsageError
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.hop import (
    ALIVE_COUNT,
    ALIVE_INTERVAL,
    CONNECT_TIMEOUT,
    METHODS,
    PASSWORD_ATTEMPTS,
    Hop,
    HostSpec,
    parse_host,
)
from etcdtui.providers.ssh.connection.openssh.key_files import exposure_warning
from etcdtui.providers.ssh.connection.ssh_config import (
    SshConfig,
    SshOptions,
    account,
    expand,
    quoted,
    replace_tokens,
    sudo_caller,
    tokens_for,
)
from etcdtui.tasks import Tasks

DEFAULT_KEYS = ("id_rsa", "id_ecdsa", "id_ecdsa_sk", "id_ed25519", "id_ed25519_sk")
_KNOWN = ("~/.ssh/known_hosts", "~/.ssh/known_hosts2")
_GLOBAL_FILES = ("/etc/ssh/ssh_known_hosts", "/etc/ssh/ssh_known_hosts2")
_LOGIN_OPTIONS = (
    "user",
    "port",
    "proxyjump",
    "proxycommand",
    "identityfile",
    "certificatefile",
    "hostkeyalias",
)
_SSH_ONLY = ("PKCS11Provider", "HostbasedAuthentication", "GSSAPIKeyExchange", "VerifyHostKeyDNS")
MAX_HOPS = 8
_SUDO_HINT = "under sudo, {home}/.ssh is used; to use your SSH agent, run etcdtui without sudo"


class HopResolver:
    """Resolves the SSH hops to each host of a profile.

    The constructor starts ``ssh -G`` for all hosts in the background, and `hops` waits for the results.

    Raises:
        ConfigError: the profile's `ssh_config` file does not exist.
        UsageError: a hostname is not safe to pass to ssh.
    """

    def __init__(self, profile: SshProfile, tasks: Tasks | None = None) -> None:
        self._profile = profile
        caller = sudo_caller() if profile.this_host else None
        # With `sudo etcdtui --this-host`, the keys for the other hosts are usually the caller's.
        self._caller = caller if caller and not _has_own_login(profile) else None
        self._run_as = _as_account(self._caller.pw_name) if self._caller else ()
        self._account = (self._caller.pw_name, self._caller.pw_dir) if self._caller else account()
        self._hint = _SUDO_HINT.format(home=self._account[1]) if caller else ""
        self.warnings = frozenset[str]()
        """The warnings about the keys of the hops that have been resolved."""
        self.config = SshConfig(profile.ssh_config, self._run_as, tasks or Tasks(profile.name))
        for texts, shared in ((profile.hosts, profile), (profile.jump, SshHost())):
            for text in texts:
                self._options(parse_host(text), host_settings(profile, text), shared)

    def hops(self, text: str, host_entry: SshHost | None = None) -> tuple[Hop, ...]:
        """Return the hops to a host: its jump hosts, outermost first, and then the host itself.

        The host's `jump` setting overrides the profile's, which overrides ssh_config. An empty `jump` means a
        direct connection.

        Args:
            text: ``[user@]host[:port]``.
            host_entry: the host's settings; by default, its `host_settings` in the profile.

        Raises:
            UsageError: the text is not a valid host, or its jump hosts form a loop.
            ConfigError: ssh rejects its configuration.
        """
        last = parse_host(text)
        host_entry = host_entry or host_settings(self._profile, text)
        if host_entry.like:
            return self._hops_like(last, host_entry)
        jump = host_entry.jump if host_entry.jump is not None else self._profile.jump or None
        hops = self._hops(last, host_entry, jump, (), is_jump=False)
        if len(hops) > MAX_HOPS:
            raise UsageError(f"{sanitize(text)}: more than {MAX_HOPS} hops")
        return hops

    def is_alias(self, name: str, address: str) -> bool:
        """Return whether ssh_config maps a name to an address. Raises like `hops`."""
        return self.config.ask(name).result().text("hostname").lower() == address.lower()

    def _hops_like(self, spec: HostSpec, host_entry: SshHost) -> tuple[Hop, ...]:
        """Return the hops to a host that takes its defaults from the seed, the host named in `like`."""
        seed_spec = parse_host(host_entry.like)
        seed_settings = replace(host_settings(self._profile, host_entry.like), like="")
        *jumps, seed = self.hops(host_entry.like, seed_settings)
        address = host_entry.address.replace("%h", spec.host) or spec.host
        user = spec.user or host_entry.user
        port = spec.port or host_entry.port
        # The lookup uses the address: an ssh_config entry with a member's name may belong to another cluster.
        settings = replace(
            host_entry, like="", address="", user=user or seed_spec.user, port=port or seed_spec.port
        )
        *own_jumps, hop = self.hops(bracketed(address), settings)
        if self._has_own_entry(address, seed.host):
            return (*own_jumps, replace(hop, name=spec.host))
        login = replace(
            seed, name=spec.host, host=hop.host, user=user or seed.user, port=port or seed.port,
            identity_files=hop.identity_files if host_entry.identity_file else seed.identity_files,
            certificate_files=(hop if host_entry.certificate_file else seed).certificate_files,
            key_alias="", proxy_command="", control_path="",
            revoked_keys=tuple(dict.fromkeys((*seed.revoked_keys, *hop.revoked_keys))),
        )  # fmt: skip
        if seed.ssh:
            # ssh gets the seed's name, so that the same entries of its configuration apply.
            options = self.config.ask(seed.name, login.user, login.port, login.host).result()
            key = host_entry.identity_file or seed_settings.identity_file or self._profile.identity_file
            signed = (
                host_entry.certificate_file
                or seed_settings.certificate_file
                or self._profile.certificate_file
            )
            alias = [f"-oHostKeyAlias={login.key_name}"] if options.is_set("hostkeyalias") else []
            login = replace(login, ssh=(*alias, *self._ssh_arguments(options, key, signed)))
        if host_entry.jump is not None or host_entry.proxy_command:
            return (*own_jumps, replace(login, proxy_command=hop.proxy_command, passes_socket=False))
        if not seed.proxy_command:
            return (*jumps, login)
        seed_options = self._options(seed_spec, seed_settings, self._profile).result()
        template = (
            seed_settings.proxy_command or self._profile.proxy_command or seed_options.text("proxycommand")
        )
        if not {"%h", "%n"} & set(re.findall("%.", template)):
            # This command always leads to the seed, so the seed has to serve as the jump host.
            return seed, login
        tokens = tokens_for(address, login.host, login.port, login.user)
        return (replace(login, proxy_command=self._proxy_command(template, tokens)),)

    def _proxy_command(self, template: str, tokens: dict[str, str]) -> str:
        """Expand a ProxyCommand. Under sudo, the caller's command does not run as root."""
        command = replace_tokens(template, tokens)
        return shlex.join([*self._run_as, "sh", "-c", f"exec {command}"]) if self._run_as else command

    def _has_own_entry(self, address: str, seed_address: str) -> bool:
        """Return whether ssh_config has login settings that are meant for this address.

        ``ssh -G`` does not show which entry matched. Settings that any host gets, or that the seed's address
        gets too, come from a wildcard.
        """
        lookups = [self.config.ask(host) for host in (address, seed_address, "unmatched.invalid")]
        address_options, *others = (lookup.result() for lookup in lookups)
        if address_options.text("hostname").lower() not in ("", address.lower()):
            return True
        return all(
            any(address_options.all(key) != other.all(key) for key in _LOGIN_OPTIONS) for other in others
        )

    def _hops(
        self,
        last: HostSpec,
        host_entry: SshHost,
        jump: tuple[str, ...] | None,
        seen: tuple[str, ...],
        *,
        is_jump: bool,
        is_inner: bool = False,
    ) -> tuple[Hop, ...]:
        if last.host in seen:
            raise UsageError(
                f"the jump hosts of {sanitize(seen[0])} form a loop: {sanitize(' > '.join(seen))}"
            )
        if len(seen) >= MAX_HOPS:
            # For example, `Host *.example.com` with `ProxyJump gate.%h` yields a new jump host at every
            # level.
            raise UsageError(
                f"{sanitize(seen[0])}: more than {MAX_HOPS} hops: each jump host has another one",
                f"set `ProxyJump none` for {sanitize(seen[1])}",
            )
        # Jump hosts use the profile's keys, known_hosts and timeouts, but not its user, port or proxy
        # command.
        shared = SshHost() if is_jump else self._profile
        options = self._options(last, host_entry, shared).result()
        hop, tokens = self._hop(last, host_entry, shared, options)
        from_profile = jump is not None
        command = host_entry.proxy_command or shared.proxy_command
        if jump or command or is_inner:
            # ControlPath ignores the route, and the same address can be another host on another route.
            hop = replace(hop, control_path="")
        if not from_profile and not command:
            # ssh reports either ProxyCommand or ProxyJump, never both.
            command = options.text("proxycommand")
            listed = replace_tokens(options.text("proxyjump"), tokens)
            # OpenSSH 7.4 prints "none" if ProxyJump is unset.
            jump = tuple(listed.split(",")) if listed and listed.lower() != "none" else ()
        if not jump:
            if command and command.lower() != "none":
                hop = replace(hop, proxy_command=self._proxy_command(command, tokens),
                              passes_socket=options.is_on("proxyusefdpass"))  # fmt: skip
            return (hop,)
        before: tuple[Hop, ...] = ()
        for number, word in enumerate(jump):
            jump_settings = host_settings(self._profile, word)
            # As in ssh, only the first jump host can have its own jump host or proxy command.
            jumps = jump_settings.jump if number == 0 else ()
            # In a profile, a host may be its own jump host (as another user). Only ssh_config is checked for
            # loops.
            above = seen if from_profile else (*seen, last.host)
            before += self._hops(
                parse_host(word),
                jump_settings,
                jumps,
                above,
                is_jump=True,
                is_inner=number > 0 and from_profile,
            )
        return (*before, hop)

    def _options(
        self, last: HostSpec, host_entry: SshHost, shared: SshHost | SshProfile
    ) -> Future[SshOptions]:
        """Start looking up a host's ssh options.

        Profile settings are passed as ssh command-line arguments.
        """
        user = last.user or host_entry.user or shared.user
        port = last.port or host_entry.port or shared.port
        return self.config.ask(last.host, user, port, host_entry.address.replace("%h", last.host))

    def _hop(
        self, last: HostSpec, host_entry: SshHost, shared: SshHost | SshProfile, options: SshOptions
    ) -> tuple[Hop, dict[str, str]]:
        """Return the hop and the values of ssh's %-tokens for it."""
        profile = self._profile
        user = last.user or host_entry.user or shared.user or options.text("user") or self._account[0]
        port = last.port or host_entry.port or shared.port or options.number("port") or 22
        host = options.text("hostname") or host_entry.address.replace("%h", last.host) or last.host.lower()
        alias = options.text("hostkeyalias").lower()
        tokens = tokens_for(last.host, host, port, user) | {
            "k": alias or last.host, "C": options.text("%C"), "j": options.text("proxyjump"),
            "u": self._account[0], "d": self._account[1],
        }  # fmt: skip

        def paths(texts: Iterable[str | Path]) -> tuple[str, ...]:
            return tuple(expand(str(text), tokens) for text in texts if str(text).lower() != "none")

        key = host_entry.identity_file or profile.identity_file
        certificate = host_entry.certificate_file or profile.certificate_file
        keys = [key] if key else options.all("identityfile") or [f"~/.ssh/{name}" for name in DEFAULT_KEYS]
        known: list[str | Path] = [profile.known_hosts] if profile.known_hosts else [
            # New host keys are added to the first file.
            *((options.paths("userknownhostsfile") or [""]) if "userknownhostsfile" in options else _KNOWN),
            *(options.paths("globalknownhostsfile") if "globalknownhostsfile" in options else _GLOBAL_FILES),
        ]  # fmt: skip
        if self._caller and not profile.known_hosts:
            # New keys go to root's file, because root must not create files in the caller's home.
            known = [_KNOWN[0], *(expand(str(file), {"d": tokens["d"]}) for file in known)]
        keys_command = "" if profile.known_hosts else expand(options.text("knownhostscommand"), tokens)
        strict = profile.strict_host_keys
        accept_new = False
        if strict is None:
            strict = options.is_on("stricthostkeychecking")
            accept_new = not strict and options.text("stricthostkeychecking") not in ("ask", "")
        self.warnings |= set(filter(None, map(exposure_warning, paths(keys))))
        # Such a master would ask the operator about each command and tunnel.
        master_asks = options.text("controlmaster") in ("ask", "autoask")
        return Hop(
            name=last.host, host=host, port=port, user=user,
            identity_files=paths(keys),
            certificate_files=paths([certificate] if certificate else options.all("certificatefile")),
            methods=_methods(options),
            password_attempts=0 if options.is_on("batchmode")
            else int(options.text("numberofpasswordprompts") or PASSWORD_ATTEMPTS),
            algorithms=tuple((name, options.text(name)) for name in ("ciphers", "macs", "kexalgorithms")),
            transport=profile.ssh_transport,
            ssh=self._ssh_arguments(options, key, certificate),
            ssh_only=next((name for name in _SSH_ONLY if options.is_set(name.lower())), ""),
            uses_kerberos=options.is_on("gssapiauthentication"),
            # The same socket may belong to another host, or to one whose key the profile does not trust.
            control_path="" if host_entry.address or profile.known_hosts or master_asks
            else options.text("controlpath"),
            identities_only=profile.identities_only or options.is_on("identitiesonly"),
            agent=_agent(options, tokens),
            # Every ssh version that supports tokens in these paths has already expanded them.
            known_hosts=tuple(expand(str(file), {}) for file in known),
            known_hosts_command=keys_command and f"{shlex.join(self._run_as)} {keys_command}".lstrip(),
            revoked_keys=paths(options.paths("revokedhostkeys")),
            trusts_loopback=not alias and options.is_on("nohostauthenticationforlocalhost"),
            key_alias=alias,
            strict=strict, accept_new=accept_new,
            hash_known_hosts=options.is_on("hashknownhosts"),
            family=options.text("addressfamily") or "any",
            bind_address=options.text("bindaddress"), bind_interface=options.text("bindinterface"),
            connect_timeout=profile.connect_timeout or options.number("connecttimeout") or CONNECT_TIMEOUT,
            # Users often set a minute or more to keep firewall state alive. That is too slow to detect a dead
            # host.
            alive_interval=profile.alive_interval
            or min(options.number("serveraliveinterval") or ALIVE_INTERVAL, ALIVE_INTERVAL),
            alive_count=options.number("serveralivecountmax") or ALIVE_COUNT,
            hint=self._hint,
        ), tokens  # fmt: skip

    def _ssh_arguments(
        self, options: SshOptions, key: Path | None, certificate: Path | None
    ) -> tuple[str, ...]:
        """Return `Hop.ssh`. Under sudo, ssh would read root's configuration instead of the caller's."""
        if not options.arguments or self._caller:
            return ()
        known = self._profile.known_hosts
        overrides = {
            "IdentityFile": key and quoted(key),
            "CertificateFile": certificate and quoted(certificate),
            "IdentitiesOnly": self._profile.identities_only and "yes",
            "UserKnownHostsFile": known and quoted(known),
            "GlobalKnownHostsFile": known and os.devnull,
            # An older ssh rejects these names.
            "KnownHostsCommand": known and options.is_set("knownhostscommand") and "none",
            "ForkAfterAuthentication": options.is_on("forkafterauthentication") and "no",
        }
        return (*(f"-o{name}={value}" for name, value in overrides.items() if value), *options.arguments)


def _as_account(name: str) -> tuple[str, ...]:
    """Return the prefix with which root runs a command as an account. run0 sets SUDO_USER without sudo."""
    switch = ("sudo", "-n", "-H") if shutil.which("sudo") else ("runuser",)
    return (*switch, "-u", name, "--")


def _has_own_login(profile: SshProfile) -> bool:
    """Return whether the profile or our own ``~/.ssh`` has a key or an ssh configuration."""
    files = (Path(account()[1], ".ssh", name) for name in ("config", *DEFAULT_KEYS))
    return bool(profile.ssh_config or profile.identity_file) or any(file.exists() for file in files)


def host_settings(profile: SshProfile, text: str) -> SshHost:
    """Return a host's entry in `host_settings`, looked up by its full `hosts` entry or by its hostname."""
    return profile.host_settings.get(text) or profile.host_settings.get(parse_host(text).host) or SshHost()


def _methods(options: SshOptions) -> tuple[str, ...]:
    """Return the authentication methods that ssh_config allows."""
    preferred = options.text("preferredauthentications")
    return tuple(
        method
        for method, switch in METHODS.items()
        if not options.is_off(switch) and (not preferred or method in preferred.split(","))
    )


def _agent(options: SshOptions, tokens: dict[str, str]) -> str:
    """Return the path of the agent socket. Empty means SSH_AUTH_SOCK, and ``none`` means no agent."""
    agent = next(iter(options.all("identityagent")), "")
    if agent.startswith("$") and not agent.startswith("${"):
        return os.environ.get(agent[1:], "none")
    return "" if agent == "SSH_AUTH_SOCK" else expand(agent, tokens)
