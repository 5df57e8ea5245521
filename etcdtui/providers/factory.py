"""Creates the provider for a profile. Reads its certificates and password, but does not connect."""

import codecs
import os
import subprocess
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import NamedTuple, cast

from etcdtui import paths
from etcdtui.config.profiles import ClientProfile, EndpointsProfile, LocalProfile, Profile, TlsPaths
from etcdtui.errors import CredentialsUnavailable, NotOffered, UsageError, os_errors
from etcdtui.etcd.access import ClientTls, Credentials
from etcdtui.imports import resolve_lazy_imports
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.base import (
    Chooser,
    CredentialSources,
    LoggedIn,
    LoginPrompter,
    Prompter,
    Provider,
)
from etcdtui.providers.certs.client import load_tls
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.user_files import first_line, read_user_file, user_path
lazy from etcdtui.config.remote import KubeProfile, SshProfile
lazy from etcdtui.model.bootstrap.plan import Bootstrap
lazy from etcdtui.providers.kube.bootstrap.provider import KubeBootstrapProvider
lazy from etcdtui.providers.kube.provider import KubePods, KubeProvider
lazy from etcdtui.providers.kube.selected_pods import SelectedPods
lazy from etcdtui.providers.kube.statefulset.selection import AmbiguousTarget
lazy from etcdtui.providers.kube.static_pods import StaticPods
lazy from etcdtui.providers.local.demo import attach_demo, open_demo
lazy from etcdtui.providers.local.provider import LocalProvider
lazy from etcdtui.providers.ssh.bootstrap.provider import SshBootstrapProvider
lazy from etcdtui.providers.ssh.host.detect.containers import SeveralClusters
lazy from etcdtui.providers.ssh.host.required_tools import tools_by_work
lazy from etcdtui.providers.ssh.provider import SshProvider

AskPassword = Callable[[str], str]
"""A function that shows a prompt and returns the password that the user enters."""

ALL_HOSTS_CONNECT_TIMEOUT = 30.0
"""Seconds to wait for all of a provider's hosts. The console then reports the unconnected hosts."""
DEFAULT_STATEFULSET_NAME = "etcd"
"""Name of a new StatefulSet if the profile has none."""
PASSWORD_COMMAND_TIMEOUT = 60.0
"""The timeout is long because the user may have to unlock a password store."""


class OpenedProvider(NamedTuple):
    """A provider that a console is about to show."""

    provider: Provider
    prepare: Callable[[], str] | None = None
    """Connects or starts nodes and returns a summary. May take several seconds. Raises ProviderError."""
    instead: Callable[[], Profile | None] = lambda: None
    """Returns the profile to open instead, if the user chose one during `prepare`; otherwise None."""
    finish: Callable[[], str] = lambda: ""
    """Stops the nodes that `prepare` started, unless the profile keeps them running.

    May be called while `prepare` runs. Returns a line that lists the nodes still running, or an empty string.
    """
    starts: bool = False
    """Whether `prepare` starts nodes."""


def import_provider(profile: Profile) -> None:
    """Import all that a profile's provider needs. Call it in the main thread before a worker opens one."""
    # Reading a lazy name imports it.
    if isinstance(profile, LocalProfile):
        _ = attach_demo, open_demo
    elif not isinstance(profile, EndpointsProfile):
        _ = SshProfile, KubeProfile

    if profile.kind == "ssh":
        _ = SshProvider, SshBootstrapProvider, SeveralClusters
        tools_by_work()  # imports each module that may have a script
    elif profile.kind == "kube":
        _ = KubeProvider, KubeBootstrapProvider, SelectedPods, StaticPods, AmbiguousTarget
    resolve_lazy_imports("etcdtui.providers")
    if profile.kind == "kube":
        # Workers renew tokens and decode Secrets. The kubernetes package has imported these libraries.
        resolve_lazy_imports("etcdtui.providers.http_client", "etcdtui.user_files")
    codecs.lookup("idna")  # `socket.getaddrinfo` imports it


def connect_and_import(provider: Provider, profile: Profile) -> None:
    """Like `import_provider`, but SSH logins proceed meanwhile. Their workers use no lazy name."""
    if profile.kind == "ssh":
        codecs.lookup("idna")
        provider.observer.start_connecting()
    import_provider(profile)


def environ_among(profiles: Iterable[Profile]) -> Mapping[str, str]:
    """Return the `environ` for clusters that are opened together.

    ``ETCDCTL_PASSWORD`` belongs to one cluster. If several would take it, none gets it.
    """
    return os.environ if sum(map(_lacks_password, profiles)) <= 1 else {}


def _lacks_password(profile: Profile) -> bool:
    client = _client_of(profile)
    if client is None or not client.user:
        return False
    if profile.kind == "kube" and cast("KubeProfile", profile).password_secret:
        return False
    return client.password is None and not (client.password_file or client.password_command)


def open_provider(
    profile: Profile,
    *,
    environ: Mapping[str, str] = os.environ,
    ask: AskPassword | None = None,
    prompter: Prompter | None = None,
) -> Provider:
    """Return the provider for a profile. Nothing is created, started or stopped.

    Args:
        environ: provides ``ETCDCTL_PASSWORD`` if the profile has a user but no password.
        ask: prompts for the etcd user's password; None if not interactive.
        prompter: prompts for SSH passwords and unknown host keys; None if not interactive.

    Raises:
        UsageError: if a file or password is missing or invalid.
        ProviderError: if the local cluster does not exist.
    """
    import_provider(profile)
    return create_provider(profile, environ, ask, prompter)


def create_provider(
    profile: Profile, environ: Mapping[str, str], ask: AskPassword | None, prompter: Prompter | None
) -> Provider:
    """Like `open_provider`, without its imports. `connect_and_import` must follow in the main thread."""
    provider = _open(profile, environ, ask, prompter)
    provider.is_ad_hoc = profile.is_ad_hoc
    provider.former_names = profile.former_names
    if isinstance(provider, LoggedIn):
        provider.sources = _sources(profile)
    return provider


def _open(
    profile: Profile, environ: Mapping[str, str], ask: AskPassword | None, prompter: Prompter | None
) -> Provider:
    if isinstance(profile, EndpointsProfile):
        return _endpoints(profile, environ, ask)
    if isinstance(profile, LocalProfile):
        return _attach(profile)
    if isinstance(profile, SshProfile):
        credentials = _credentials(_etcd_client(profile), environ, ask)
        tls = _tls(profile.tls)
        if profile.bootstrap is not None:
            return SshBootstrapProvider(profile, tls, credentials, prompter)
        return SshProvider(profile, tls, credentials, prompter)
    if isinstance(profile, KubeProfile):
        pods = _kube(profile, environ, ask)
        pods.prompter = prompter if isinstance(prompter, LoginPrompter) else None
        return pods
    raise NotOffered(f"profile {profile.name}: there is no provider of kind {profile.kind}")


def open_for_console(
    profile: Profile,
    *,
    environ: Mapping[str, str] = os.environ,
    ask: AskPassword | None = None,
    prompter: Prompter | None = None,
    chooser: Chooser | None = None,
) -> OpenedProvider:
    """Return a profile's provider for a console. A local cluster is created if it does not exist.

    The first frame need not wait for the provider's libraries, so call `connect_and_import` after it.
    The other arguments and the errors are the same as for `open_provider`.

    Args:
        chooser: lets the user choose if several clusters match; None if not interactive.
    """
    if profile.kind == "kube":
        pods = cast("KubePods", create_provider(profile, environ, ask, prompter))
        return _kube_for_console(cast("KubeProfile", profile), pods, chooser)
    if not isinstance(profile, LocalProfile):
        other = create_provider(profile, environ, ask, prompter)
        if profile.kind == "ssh":
            return _ssh_for_console(cast("SshProfile", profile), other, chooser)
        connect = partial(other.observer.connect, ALL_HOSTS_CONNECT_TIMEOUT)
        return OpenedProvider(other, None if isinstance(profile, EndpointsProfile) else connect)
    provider = open_demo(
        profile.directory, nodes=profile.nodes, name=profile.name, launch=False, binary=profile.binary
    )
    provider.keep_running = profile.keep_running
    provider.former_names = profile.former_names
    if not any(node.pid is not None for node in provider.nodes()):
        # Fail now, before the console takes over the terminal.
        provider.require_etcd()

    def prepare() -> str:
        # Do not wait for nodes that exit immediately: the console monitors all nodes anyway.
        provider.launch(settle=0)
        return "; ".join(
            (f"{plural(len(provider.node_names()), 'node')} in {provider.directory}", *provider.notes)
        )

    def finish() -> str:
        provider.close(stop=not provider.keep_running)
        left = [node.name for node in provider.nodes() if node.pid is not None]
        if not left:
            return ""
        command = "etcdtui demo --stop" + (f" --dir {profile.directory}" if profile.directory else "")
        return f"still running: {', '.join(left)}; `{command}` stops the cluster"

    return OpenedProvider(provider, prepare, finish=finish, starts=True)


def stop_local(profile: LocalProfile) -> tuple[str, ...]:
    """Stop every node of a local cluster and return their names. Raises ProviderError."""
    return _attach(profile).shutdown(everything=True)


def _attach(profile: LocalProfile) -> LocalProvider:
    return attach_demo(profile.directory, profile.binary)


def _endpoints(profile: EndpointsProfile, environ: Mapping[str, str], ask: AskPassword | None) -> Provider:
    return EndpointsProvider(
        profile.name,
        profile.endpoints,
        tls=_tls(profile.tls),
        credentials=_credentials(profile, environ, ask),
    )


def _client_of(profile: Profile) -> ClientProfile | None:
    """Return a profile's settings for the etcd client; None for a local cluster."""
    if profile.kind == "ssh":
        return _etcd_client(cast("SshProfile", profile))
    if profile.kind == "kube":
        return _with_user(cast("KubeProfile", profile))
    return profile if isinstance(profile, ClientProfile) else None


def _sources(profile: Profile) -> CredentialSources:
    """Return the sources from which a profile's certificates and password can be reloaded."""
    if (client := _client_of(profile)) is None:
        return CredentialSources()
    tls = client.tls
    files = [*((tls.ca, tls.cert, tls.key) if tls else ()), client.password_file]
    rereadable = client.password_file is not None or bool(client.password_command)
    return CredentialSources(
        tuple(user_path(path) for path in files if path is not None),
        partial(_tls, tls) if tls else None,
        partial(_credentials, client, {}, None, quiet=True) if client.user and rereadable else None,
    )


def _etcd_client(profile: SshProfile) -> ClientProfile:
    """Return the etcd client settings of an SSH profile. The profile's own `user` is the SSH user."""
    return ClientProfile(
        name=profile.name,
        tls=profile.tls,
        user=profile.etcd_user or _bootstrap_user(profile.bootstrap),
        password_file=profile.etcd_password_file,
        password_command=profile.etcd_password_command,
    )


def _kube_for_console(profile: KubeProfile, provider: KubePods, chooser: Chooser | None) -> OpenedProvider:
    """Return the provider with a `prepare` that lets the user choose if several StatefulSets match."""
    other: list[Profile] = []

    def prepare() -> str:
        try:
            return provider.connect_and_check()
        except AmbiguousTarget as error:
            if chooser is not None and error.instead is not None:
                other.append(error.instead)
                chooser.leave()
                return ""
            candidates = error.candidates
            at = (
                chooser.choose(error.question, [(c.label, c.summary) for c in candidates])
                if chooser
                else None
            )
            if chooser is None or at is None:
                raise
            other.append(candidates[at].applied_to(profile))
            chooser.leave()
            return ""

    return OpenedProvider(provider, prepare, lambda: other[0] if other else None)


def _ssh_for_console(profile: SshProfile, provider: Provider, chooser: Chooser | None) -> OpenedProvider:
    """Return the provider with a `prepare` that lets the user choose if a host has several clusters."""
    other: list[Profile] = []

    def prepare() -> str:
        try:
            return provider.observer.connect(ALL_HOSTS_CONNECT_TIMEOUT)
        except SeveralClusters as error:
            options = [
                (sanitize(", ".join(candidate.names)), candidate.summary) for candidate in error.candidates
            ]
            if chooser is None or not options or (at := chooser.choose(error.question, options)) is None:
                raise
            other.append(profile.with_container(error.candidates[at].label))
            chooser.leave()
            return ""

    return OpenedProvider(provider, prepare, lambda: other[0] if other else None)


def _bootstrap_user(boot: Bootstrap | None) -> str:
    """Return the user that a new cluster will have; empty without authentication."""
    return "root" if boot is not None and boot.auth else ""


def _with_user(profile: KubeProfile) -> KubeProfile:
    """Return the profile, with its user defaulting to the user that the bootstrap creates."""
    return replace(profile, user=profile.user or _bootstrap_user(profile.bootstrap))


def _kube(profile: KubeProfile, environ: Mapping[str, str], ask: AskPassword | None) -> KubePods:
    tls = _tls(profile.tls)
    credentials = None if profile.password_secret else _credentials(_with_user(profile), environ, ask)
    if profile.static_pods:
        return StaticPods(profile, tls=tls, credentials=credentials)
    if profile.selector:
        return SelectedPods(profile, tls=tls, credentials=credentials)
    if profile.bootstrap is None:
        return KubeProvider(profile, tls=tls, credentials=credentials)
    named = replace(profile, statefulset=profile.statefulset or DEFAULT_STATEFULSET_NAME)
    return KubeBootstrapProvider(named, paths.data_dir(), tls=tls, credentials=credentials)


def _tls(files: TlsPaths | None) -> ClientTls | None:
    if files is None:
        return None
    ca, cert, key = (str(path) if path else "" for path in (files.ca, files.cert, files.key))
    return replace(load_tls(ca, cert, key, files.server_name), verify=files.verify)


def _credentials(
    profile: ClientProfile, environ: Mapping[str, str], ask: AskPassword | None, *, quiet: bool = False
) -> Credentials | None:
    """Return the etcd user's credentials, or None if the profile has no user.

    Args:
        quiet: keep a password command off the terminal, because the console is using it.
    """
    if not profile.user:
        return None
    user = sanitize(profile.user, 60)
    password = profile.password
    if profile.password_file is not None:
        password = _read_password(profile.name, profile.password_file)
    elif profile.password_command:
        password = _run_password_command(profile.name, profile.password_command, quiet=quiet)
    elif password is None:
        password = environ.get("ETCDCTL_PASSWORD") or None
    if password is None and ask is not None:
        password = ask(f"Password of etcd user {user}: ")
    if password is None:
        raise UsageError(
            f"profile {profile.name}: no password is set for user {user!r}",
            "set ETCDCTL_PASSWORD for a single cluster, or give the profile a password file",
        )
    return Credentials(profile.user, password)


def _read_password(profile: str, file: Path) -> str:
    source = f"profile {profile}: password_file {file}"
    with os_errors(CredentialsUnavailable, source):
        data = read_user_file(file)
    return _password_in(data, f"{source} is empty")


def _run_password_command(profile: str, command: Sequence[str], *, quiet: bool) -> str:
    source = f"profile {profile}: password_command {sanitize(command[0])}"
    try:
        # A password store prompts and reports errors on stderr, which is the terminal.
        result = subprocess.run(
            command,
            stdin=subprocess.DEVNULL if quiet else None,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL if quiet else None,
            timeout=PASSWORD_COMMAND_TIMEOUT,
            check=False,
            start_new_session=quiet,
        )
    except OSError as error:
        raise CredentialsUnavailable(f"{source}: {error.strerror}") from None
    except subprocess.TimeoutExpired:
        raise CredentialsUnavailable(f"{source} timed out after {PASSWORD_COMMAND_TIMEOUT:.0f} s") from None
    if result.returncode:
        raise CredentialsUnavailable(f"{source} exited with {result.returncode}")
    return _password_in(result.stdout, f"{source} printed nothing")


def _password_in(data: bytes, empty: str) -> str:
    if not (line := first_line(data)):
        raise CredentialsUnavailable(empty)
    return line
