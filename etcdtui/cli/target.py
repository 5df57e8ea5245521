"""Selects the cluster from the command line, and prompts for secrets on the terminal."""

import argparse
import contextlib
import dataclasses
import fcntl
import getpass
import os
import re
import select
import sys
import termios
import threading
from collections.abc import Callable, Iterator, Mapping
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path

from etcdtui.cli.output.printing import Prompts, print_error
from etcdtui.cli.output.results import Output
from etcdtui.config import profiles
from etcdtui.config.etcdctl_environment import EtcdctlEnvironment, etcdctl_environment
from etcdtui.config.load import find_file, load
from etcdtui.config.profiles import (
    DEMO,
    NAME,
    Config,
    EndpointsProfile,
    LocalProfile,
    Profile,
    TlsPaths,
    UiSettings,
    split_user,
)
from etcdtui.errors import ProviderError, UsageError
from etcdtui.model.text import sanitize
from etcdtui.providers.base import NoPrompter, Prompter
from etcdtui.suggestions import Invocation
from etcdtui.ui.keymap import KEYS
from etcdtui.user_files import user_path
lazy from etcdtui.config.remote import KubeProfile, SshProfile, this_host_name
lazy from etcdtui.config.yaml_tree import did_you_mean
lazy from etcdtui.ops.registry import ACTIONS
lazy from etcdtui.providers.installed import has_etcd

TARGET_ARGUMENTS = (
    "local", "dir", "this_host", "ssh", "jump", "ssh_transport", "container", "endpoints",
    "kubeconfig", "context", "namespace", "statefulset", "selector", "static_pods", "password_secret",
    "tls_secret", "helper_image", "cacert", "cert", "key", "server_name", "user", "insecure_skip_tls_verify",
)  # fmt: skip
"""Arguments that select or describe a single cluster."""
PLUGIN = "kubectl-etcdtui"
"""The name of the executable when it is installed as a kubectl plugin."""
_PLAIN = ("cacert", "cert", "key", "server_name", "user", "insecure_skip_tls_verify")
_DESCRIBING = (
    "dir",
    "jump",
    "container",
    "namespace",
    "statefulset",
    "selector",
    "static_pods",
    "tls_secret",
    *_PLAIN,
)
"""Arguments that only add details to a cluster that is selected by other arguments."""
_KUBE_OVERRIDES = ("kubeconfig", "helper_image", "password_secret")
"""Arguments that replace the key of the same name in a profile of kind kube."""
AS_DEFAULT = "the default profile"
FROM_VARIABLE = "from ETCDCTL_ENDPOINTS"


def read_config(args: argparse.Namespace, *, check_keymap: bool = False, required: bool = True) -> Config:
    """Read the configuration and print its warnings. Raises ConfigError.

    Args:
        required: whether a file that was named must exist.
    """
    file, named = find_file(args.config)
    config = load(file, required=named and required, actions=default_keys if check_keymap else None)
    for warning in config.warnings:
        print_error(f"warning: {warning}")
    return config


def default_keys() -> dict[str, str]:
    """Return the default keys of everything in ``ui.keymap``, by ID."""
    return {key.id: key.keys for key in KEYS} | {f"action.{action.id}": action.key for action in ACTIONS}


def choose(args: argparse.Namespace, config: Config, environ: Mapping[str, str] = os.environ) -> Profile:
    """Return the profile of the selected cluster. Raises UsageError."""
    profile = _selected(args, config, environ)
    remember_invocation(args)
    if not has_selector(args):
        is_default = profile.name == config.default
        announce_cluster(args, config, profile.short_name, AS_DEFAULT if is_default else FROM_VARIABLE)
    if args.ssh_transport:
        if not isinstance(profile, SshProfile):
            raise UsageError("--ssh-transport requires --ssh or a profile of kind ssh")
        profile = dataclasses.replace(profile, ssh_transport=args.ssh_transport)

    given = {name: value for name in _KUBE_OVERRIDES if (value := getattr(args, name))}
    if not given:
        return profile
    if not isinstance(profile, KubeProfile):
        raise UsageError(f"{_flag(next(iter(given)))} requires --context or a profile of kind kube")
    if args.kubeconfig:
        given["kubeconfig"] = kubeconfig_path(args.kubeconfig)
    if args.password_secret:
        if not re.fullmatch(profiles.SECRET_REFERENCE, args.password_secret):
            raise UsageError("--password-secret: expected NAME or NAME/KEY of a Secret")
        given |= {"user": profile.user or "root", "password_file": None, "password_command": ()}
    return dataclasses.replace(profile, **given)


def has_selector(args: argparse.Namespace) -> bool:
    """Return whether the command line names a cluster."""
    named = (args.profile, args.endpoints, args.local, args.this_host, args.ssh, args.context)
    return any(named) or means_kubernetes(args)


def announce_cluster(args: argparse.Namespace, config: Config, name: str, reason: str) -> None:
    """In a terminal, print the cluster that was chosen for the operator, unless there is no other."""
    if not (Output.announces_cluster and sys.stderr.isatty()):
        return
    Output.announces_cluster = False

    if reason == AS_DEFAULT and os.environ.get("ETCDCTL_ENDPOINTS"):
        print_error(f"using {name}, {reason}, and not ETCDCTL_ENDPOINTS")
    elif reason != AS_DEFAULT and config.default:
        print_error(f"using {name}, {reason}, and not {AS_DEFAULT} {config.default}")
    elif {*config.profiles, *config.errors} - {name}:
        print_error(f"using {name}, {reason}")

    others = profile_names(config) - {name}
    for what, value in _arguments(args):
        if value in others:
            print_error(f"warning: {value} is read as the {what}; for that cluster, put the {what} first")
    for value in others.intersection(getattr(args, "words", ())):
        print_error(f"warning: {value} is read as an argument; for that cluster, use --profile {value}")


def _arguments(args: argparse.Namespace) -> Iterator[tuple[str, str]]:
    """Yield the name and the value of each argument of an action or of a command on a prefix."""
    for place, value in vars(args).items():
        if (place in ("node", "prefix") or place.startswith("field_")) and isinstance(value, str):
            yield place.removeprefix("field_").replace("_", " "), value


def profile_names(config: Config) -> set[str]:
    """Return the names of all profiles, including the invalid ones and the built-in demo."""
    return {*config.profiles, *config.errors, DEMO}


def kubeconfig_path(word: str) -> Path:
    """Return the file of --kubeconfig as an absolute path, because it may be saved in a profile."""
    return user_path(word).absolute()


def remember_invocation(args: argparse.Namespace) -> None:
    """Make suggested commands select the same cluster, also after `sudo etcdtui --this-host`."""
    # The console can open other clusters, so it keeps the arguments of each one.
    has_one_cluster = args.this_host or args.command != "launch"
    Invocation.target = target_arguments(args, with_timeout=False) if has_one_cluster else ()

    # Under sudo, the plans and snapshots are in root's home.
    is_sudo = args.this_host and os.getuid() == 0 and "SUDO_USER" in os.environ
    Invocation.program = ("sudo", "etcdtui") if is_sudo else ("etcdtui",)


def target_arguments(args: argparse.Namespace, profile: str = "", *, with_timeout: bool = True) -> list[str]:
    """Return the arguments that select the same cluster again. A password is left out.

    Args:
        profile: the cluster, if `args` selects several.
        with_timeout: whether to repeat --timeout, which not every command takes.
    """
    words = [profile or args.profile] if profile or args.profile else []
    for name in ("config", *TARGET_ARGUMENTS, *(["timeout"] if with_timeout else [])):
        value = getattr(args, name, None)
        flag = _flag(name)
        if value is True:
            words.append(flag)
        elif isinstance(value, tuple):
            words += [flag, ",".join(value)]
        elif value:
            words += [flag, split_user(value)[0] if name == "user" else str(value)]
    return words


def _selected(args: argparse.Namespace, config: Config, environ: Mapping[str, str]) -> Profile:
    selectors = {
        f"profile {args.profile}": args.profile,
        "--local": args.local,
        "--endpoints": args.endpoints,
        _host_flag(args): args.this_host or args.ssh,
        "--context": args.context,
    }
    given = [name for name, value in selectors.items() if value]
    if not given and means_kubernetes(args):
        return _kube(args)
    if len(given) > 1:
        raise UsageError(f"{given[0]} and {given[1]} cannot be combined")
    if args.profile:
        return _named(args, config)
    _only_with(args, ("dir",), "--local", args.local)
    _only_with(args, ("jump",), "--ssh", args.ssh)
    _only_with(args, ("container",), "--this-host or --ssh", args.this_host or args.ssh)
    _only_with(
        args, ("namespace", "statefulset", "selector", "static_pods", "tls_secret"), "--context", args.context
    )
    managed = args.local or args.this_host or args.ssh or args.context
    _only_with(args, ("insecure_skip_tls_verify",), "--endpoints", not managed)
    if args.this_host or args.ssh:
        return _ssh(args)
    if args.context:
        return _kube(args)
    if args.local:
        return local(args.dir)
    if not args.endpoints and not any(getattr(args, name) for name in _PLAIN) and config.default:
        return by_name(config.default, config)
    is_user_only = not any(getattr(args, name) for name in _PLAIN if name != "user")
    if config.default and is_user_only and not (args.endpoints or etcdctl_environment(environ).endpoints):
        return _as_user(by_name(config.default, config), args.user, environ)
    return plain_profile(args, config, environ)


def _as_user(profile: Profile, given: str, environ: Mapping[str, str]) -> Profile:
    """Return a profile with the etcd user of ``--user``. Another user does not get the stored password."""
    user, password = split_user(given, environ.get("ETCDCTL_PASSWORD", ""))
    if isinstance(profile, SshProfile):
        if split_user(given)[1]:
            raise UsageError(
                "--user with hosts must not contain a password", "use ETCDCTL_PASSWORD or the prompt"
            )
        without_password = dataclasses.replace(
            profile, etcd_user=user, etcd_password_file=None, etcd_password_command=()
        )
        return profile if user == profile.etcd_user else without_password
    if not isinstance(profile, EndpointsProfile | KubeProfile):
        raise UsageError(
            f"--user cannot be combined with the default profile {profile.name}", "add --endpoints"
        )
    if user == profile.user and password is None:
        return profile
    if isinstance(profile, KubeProfile):
        profile = dataclasses.replace(profile, password_secret="")
    return dataclasses.replace(profile, user=user, password=password, password_file=None, password_command=())


def _named(args: argparse.Namespace, config: Config) -> Profile:
    """Return the named profile. It cannot be combined with arguments that describe a cluster."""
    for name in _DESCRIBING:
        if getattr(args, name):
            word = sanitize(args.profile, 60)
            flag = _flag(name)
            known = "" if args.profile in config.profiles or args.profile == DEMO else ", and there is none"
            why = "requires --endpoints" if name in _PLAIN else "cannot be combined with one"
            raise UsageError(
                f"{word!r} is treated as a profile name{known}: {flag} {why}",
                f"leave out {word!r} or {flag}",
            )
    return by_name(args.profile, config)


def means_kubernetes(args: argparse.Namespace) -> bool:
    """Return whether to use the kubeconfig's current context, as kubectl plugins do."""
    named = args.kubeconfig or args.namespace or args.statefulset or args.selector or args.static_pods
    return bool(named) or Path(sys.argv[0]).name == PLUGIN


def _host_flag(args: argparse.Namespace) -> str:
    return "--this-host" if args.this_host else "--ssh"


def _ssh(args: argparse.Namespace) -> SshProfile:
    user, password = split_user(args.user or "")
    if password:
        raise UsageError(
            f"--user with {_host_flag(args)} must not contain a password",
            "use ETCDCTL_PASSWORD or the prompt",
        )
    return SshProfile(
        name=this_host_name() if args.this_host else ",".join(args.ssh),
        hosts=args.ssh or (),
        this_host=args.this_host,
        jump=args.jump or (),
        tls=_given_tls(args),
        etcd_user=user,
    ).with_container(*args.container or ())


def _kube(args: argparse.Namespace) -> KubeProfile:
    if args.statefulset and args.static_pods:
        raise UsageError("--statefulset and --static-pods cannot be combined")
    if args.selector and (args.statefulset or args.static_pods):
        raise UsageError("--selector cannot be combined with --statefulset or --static-pods")
    user, password = split_user(args.user or "", os.environ.get("ETCDCTL_PASSWORD", ""))
    return KubeProfile(
        name="/".join(filter(None, (args.context, args.namespace, args.statefulset or args.selector)))
        or "kubernetes",
        context=args.context or "",
        namespace=args.namespace or "",
        statefulset=args.statefulset or "",
        static_pods=args.static_pods,
        selector=args.selector or "",
        tls=_given_tls(args),
        tls_secret=args.tls_secret or "",
        user=user,
        password=password,
    )


def _only_with(args: argparse.Namespace, names: tuple[str, ...], other: str, value: object) -> None:
    for name in names:
        if getattr(args, name) and not value:
            raise UsageError(f"{_flag(name)} requires {other}")


def _flag(name: str) -> str:
    return "-J" if name == "jump" else "--" + name.replace("_", "-")


def all_profiles(config: Config) -> tuple[Profile, ...]:
    """Return all profiles, including the built-in demo."""
    demo = () if DEMO in config.profiles else (local(None),)
    return (*config.profiles.values(), *demo)


def choose_several(
    args: argparse.Namespace, config: Config, *, by_default: bool = False
) -> tuple[Profile, ...] | None:
    """Return the profiles of a group, a pattern or ``--all``; None if the arguments select one cluster.

    Raises UsageError: no profile matches.

    Args:
        by_default: whether to return all profiles if no argument, default or variable names a cluster.
    """
    if not hasattr(args, "all"):
        # The etcdctl-compatible commands always select a single cluster.
        return None
    word = args.profile
    profiles = all_profiles(config) if by_default else tuple(config.profiles.values())
    others = [getattr(args, name) for name in TARGET_ARGUMENTS]
    if args.all:
        if word or any(others):
            raise UsageError("--all cannot be combined with another cluster")
        if not profiles:
            raise UsageError("there are no profiles", _where(config))
        return profiles
    if word:
        if word in config.profiles or word == DEMO:
            return None
        group = tuple(profile for profile in profiles if word in profile.groups)
        if not group and not set(word) & set("*?["):
            return None
        if args.kubeconfig:
            raise UsageError("--kubeconfig cannot be used with several clusters", "set KUBECONFIG instead")
        if matches := group or tuple(profile for profile in profiles if fnmatchcase(profile.name, word)):
            return matches
        raise UsageError(f"no profile matches {word!r}", _where(config))
    if not by_default or config.default or any(others):
        return None
    return None if etcdctl_environment(os.environ).endpoints else profiles


def by_name(name: str, config: Config) -> Profile:
    """Return a profile of the configuration, or the built-in demo. Raises UsageError."""
    if name in config.profiles:
        return config.profiles[name]
    if name == DEMO:
        return local(None)
    known = did_you_mean(name, {*config.profiles, DEMO})
    raise UsageError(f"unknown profile {name!r}{known}", _where(config))


def local(directory: str | None) -> LocalProfile:
    """Return the profile of the demo cluster, or of a local cluster named after its directory."""
    if not directory:
        return LocalProfile(name=DEMO)
    path = user_path(directory).absolute()
    return LocalProfile(name=path.name if re.fullmatch(NAME, path.name) else DEMO, directory=path)


def _where(config: Config) -> str:
    file = config.file or find_file(None)[0]
    return f"configuration file: {file}" if config.file else f"configuration file not found: {file}"


def plain_profile(args: argparse.Namespace, config: Config, environ: Mapping[str, str]) -> EndpointsProfile:
    """Return a profile for endpoints from the arguments and etcdctl's variables."""
    env = etcdctl_environment(environ)
    endpoints = args.endpoints or env.endpoints
    if not endpoints:
        known = {*config.profiles, DEMO}
        for what, value in _arguments(args):
            if value in known:
                raise UsageError(
                    f"no cluster specified: {value} was read as the {what}, which is the first argument",
                    f"`etcdtui {args.command} --help` shows all arguments",
                )
        names = ", ".join(sorted(known))
        if has_etcd():
            raise UsageError(
                "no cluster specified: use --this-host for the etcd on this host",
                f"or a profile ({names}), --endpoints or ETCDCTL_ENDPOINTS",
            )
        raise UsageError(
            f"no cluster specified: use a profile ({names}), --endpoints or ETCDCTL_ENDPOINTS",
            "`etcdtui demo` starts a local cluster",
        )
    user = env.user
    password = env.password
    if args.user:
        user, password = split_user(args.user, environ.get("ETCDCTL_PASSWORD", ""))
    return EndpointsProfile(
        name=",".join(endpoint.split("://")[-1] for endpoint in endpoints),
        endpoints=endpoints,
        tls=_tls(args, env),
        user=user,
        password=password,
        timeout=max(profiles.MIN_SPAN, env.command_timeout) if env.command_timeout else None,
    )


def _given_tls(args: argparse.Namespace) -> TlsPaths | None:
    """Return the TLS files in the arguments; None if there are none."""
    given = args.cacert or args.cert or args.key or args.server_name
    return _files(args.cacert, args.cert, args.key, args.server_name or "") if given else None


def _tls(args: argparse.Namespace, env: EtcdctlEnvironment) -> TlsPaths | None:
    ca = args.cacert or env.cacert
    cert = args.cert or env.cert
    key = args.key or env.key
    skip = args.insecure_skip_tls_verify or env.skip_verify
    if not (ca or cert or key or args.server_name or skip) and env.insecure_transport:
        return None
    return _files(ca, cert, key, args.server_name or "")._replace(verify=not skip)


def _files(ca: str, cert: str, key: str, server_name: str) -> TlsPaths:
    def path(word: str) -> Path | None:
        return user_path(word) if word else None

    return TlsPaths(path(ca), path(cert), path(key), server_name)


def ask_password(*, new: bool = False) -> Callable[[str], str] | None:
    """Return a function that prompts for a password; None without a terminal.

    Args:
        new: whether it is a new password, which must be entered twice.
    """
    if not sys.stdin.isatty():
        return None

    # A command may open a second provider for the same cluster.
    @cache
    def ask(prompt: str) -> str:
        password = getpass.getpass(prompt)
        if new and getpass.getpass("Confirm password: ") != password:
            raise UsageError("passwords do not match")
        return password

    return ask


def profile_instead(error: ProviderError) -> Profile | None:
    """Return the profile of the only cluster that a search has found, if it needs another provider."""
    return getattr(error, "instead", None)


def settings_for(args: argparse.Namespace, config: Config, profile: Profile) -> UiSettings:
    """Return the settings: arguments override the profile, and the profile overrides ``ui``."""
    ui = config.ui
    if getattr(args, "theme", None) == "":
        raise UsageError("--theme requires a name", "see `etcdtui themes`")
    return ui._replace(
        theme=getattr(args, "theme", None) or ui.theme,
        refresh=getattr(args, "refresh", None) or profile.refresh or ui.refresh,
        timeout=getattr(args, "timeout", None) or profile.timeout or max(ui.timeout, profile.least_timeout),
        read_only=bool(getattr(args, "read_only", False)) or profile.read_only or ui.read_only,
    )


def _input_has_ended() -> bool:
    """Return whether the terminal holds only an end of input, as under ``script`` without a stdin.

    getpass discards that with the text that was typed ahead, and would then wait for ever.
    """
    with contextlib.suppress(OSError, ValueError):
        if sys.stdin.isatty() and select.select([sys.stdin], [], [], 0)[0]:
            return not any(fcntl.ioctl(sys.stdin, termios.FIONREAD, bytes(4)))
    return False


class TerminalPrompter:
    """A `Prompter` for the terminal that shows one prompt at a time."""

    def __init__(self) -> None:
        self._lock = threading.Lock()

    def ask_secret(self, prompt: str) -> str | None:
        with self._lock, Prompts.guard():
            text = "\n".join(map(sanitize, prompt.split("\n")))
            if _input_has_ended():
                print(f"{text}(no input)", file=sys.stderr)
                return None
            try:
                return getpass.getpass(text)
            except EOFError, OSError:
                return None

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        """Show the fingerprint; accept the key only if the answer is ``yes``."""
        facts = f"Unknown host key for {sanitize(host)}:\n{sanitize(fingerprint)}"
        return self._ask(facts, "Accept it and add it to known_hosts? [yes/no]") == "yes"

    def confirm_login(self, source: str, hint: str) -> bool:
        facts = f"etcd requires a login. In scripts, {sanitize(hint)}."
        question = f"Log in as root with the password in {sanitize(source)}? [y/N]"
        return self._ask(facts, question) in ("y", "yes")

    def _ask(self, facts: str, question: str) -> str:
        with self._lock, Prompts.guard():
            print(f"{facts}\n{question} ", end="", file=sys.stderr, flush=True)
            return sys.stdin.readline().strip().lower()


def terminal_prompter() -> Prompter:
    """Return a prompter, or `NoPrompter` without a terminal."""
    return TerminalPrompter() if sys.stdin.isatty() and sys.stderr.isatty() else NoPrompter()
