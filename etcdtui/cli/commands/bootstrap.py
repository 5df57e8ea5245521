"""The bootstrap wizard and the `render` and `adopt` commands."""

import argparse
import contextlib
import secrets
import shlex
import sys
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from etcdtui.cli.commands import cronjob
from etcdtui.cli.output.printing import manifests, print_error
from etcdtui.cli.session import opened
from etcdtui.cli.target import by_name, choose, kubeconfig_path, read_config
from etcdtui.config.draft import HOSTS, KUBE, Draft, draft_of
from etcdtui.config.load import find_file
from etcdtui.config.profiles import DEMO, Config, EndpointsProfile, Profile
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.config.writer import as_yaml, check_writable, save, saved_keys, with_profile
from etcdtui.debug_log import suppress
from etcdtui.errors import ConfigError, EtcdtuiError, ProviderError, UsageError
from etcdtui.model.bootstrap.plan import Discovery, HostsBootstrap, KubeBootstrap, Tls, problems, sentence
from etcdtui.model.settings import etcd_config
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.access import auth
from etcdtui.providers.base import Prompter, Provider
from etcdtui.providers.factory import DEFAULT_STATEFULSET_NAME, open_provider
from etcdtui.providers.kube.bootstrap.manifests import Manifests
from etcdtui.providers.kube.connection.kubeconfig import namespace_of
from etcdtui.providers.setup.bootstrap import PreflightResult
from etcdtui.providers.ssh.bootstrap import member_setup
from etcdtui.runtime import adoption, console_signals
from etcdtui.runtime.preload import import_everything
from etcdtui.ui.prompter import ConsolePrompter
lazy from etcdtui.ui.wizard.app import WizardApp

NAMESPACE = "default"
"""Namespace to use if neither the profile nor its context sets one."""
CONNECT_TIMEOUT = 15.0
"""Timeout in seconds for connecting to all hosts. The preflight checks report any that are not connected."""


def render(profile: Profile, *, bootstrapped: bool = False, only: str = "", is_unique: bool = False) -> str:
    """Return the host files or Kubernetes manifests of a profile. Private keys are never included.

    Args:
        bootstrapped: render them in their state after the bootstrap.
        only: select one manifest, such as ``service/etcd-client``. Empty for all.
        is_unique: give the cluster a token of its own, as a bootstrap does, unless the profile has one.

    Raises UsageError if the profile has no `bootstrap` section or the manifest does not exist.
    """
    if isinstance(profile, KubeProfile) and profile.bootstrap is not None:
        return _manifests(profile, bootstrapped, only, is_unique)
    if isinstance(profile, SshProfile) and profile.bootstrap is not None:
        if only:
            raise UsageError("--only requires a profile of kind kube")
        plan = _with_own_token(profile.bootstrap, profile.name) if is_unique else profile.bootstrap
        return "\n".join(_hosts(profile.name, plan, bootstrapped))
    if isinstance(profile, KubeProfile | SshProfile):
        hint = "add one; config.example.yaml describes its keys"
        raise UsageError(f"profile {profile.name} has no `bootstrap` section", hint)
    text = f"profile {profile.name}: clusters of kind {profile.kind} cannot be bootstrapped from a profile"
    raise UsageError(text, "use kind ssh or kube")


def _with_own_token[Plan: (HostsBootstrap, KubeBootstrap)](plan: Plan, cluster: str) -> Plan:
    token = etcd_config.unique_token(etcd_config.token_of(plan, cluster), secrets.randbits(32))
    return replace(plan, token=plan.token or token)


def _as_it_exists(profile: KubeProfile | SshProfile, *, must_exist: bool) -> KubeProfile | SshProfile:
    """If a profile does not name `tls`, look whether its cluster exists, and return it as it applies there.

    Raises UsageError if the cluster must exist and is not found: a guess could turn its TLS on or off.
    """
    if profile.bootstrap is None or not profile.bootstrap.is_tls_implied:
        return profile

    with suppress(EtcdtuiError), contextlib.closing(_open_without_login(profile)) as provider:
        assert provider.bootstrap is not None  # noqa: S101  # the profile has a plan
        provider.observer.connect(CONNECT_TIMEOUT)
        if provider.bootstrap.is_set_up():
            boot: Any = replace(provider.bootstrap.boot, auth=profile.bootstrap.auth)
            return replace(profile, bootstrap=boot)

    if must_exist:
        text = f"profile {profile.name} does not name `tls`, and its cluster was not found"
        raise UsageError(text, "add `tls: generated` or `tls: none` to its `bootstrap` section")
    return profile


def _open_without_login(profile: Profile, prompter: Prompter | None = None) -> Provider:
    """Open a provider without an etcd user, because a bootstrap enables authentication only at the end."""
    if isinstance(profile, SshProfile) and profile.bootstrap is not None:
        profile = replace(profile, etcd_user="", bootstrap=replace(profile.bootstrap, auth=False))
    elif isinstance(profile, KubeProfile) and profile.bootstrap is not None:
        profile = replace(profile, user="", bootstrap=replace(profile.bootstrap, auth=False))
    return open_provider(profile, prompter=prompter)


def _manifests(profile: KubeProfile, bootstrapped: bool, only: str, is_unique: bool) -> str:
    assert profile.bootstrap is not None  # noqa: S101  # checked by the caller
    namespace = profile.namespace or namespace_of(profile.context, profile.kubeconfig) or NAMESPACE
    builder = Manifests(profile.bootstrap, profile.statefulset or DEFAULT_STATEFULSET_NAME, namespace)
    if is_unique:
        builder = replace(builder, plan=_with_own_token(builder.plan, builder.cluster))

    objects = {
        f"{o['kind']}/{o['metadata']['name']}".lower(): o for o in builder.all(bootstrapped=bootstrapped)
    }
    if only and only.lower() not in objects:
        raise UsageError(f"--only: unknown object {sanitize(only, 60)!r}", f"available: {', '.join(objects)}")
    selected = [objects[only.lower()]] if only else list(objects.values())
    documents = manifests(selected)
    if profile.bootstrap.tls is Tls.NONE or only:
        return documents
    names = " and ".join(builder.secrets)
    return f"# Create the Secrets {names} (ca.crt, tls.crt, tls.key) first.\n{documents}"


def _hosts(name: str, plan: HostsBootstrap, bootstrapped: bool) -> Iterator[str]:
    for member in plan.members:
        yield f"### {member.host}: member {member.name}"
        if plan.tls in (Tls.GENERATED, Tls.PROVIDED):
            folder = etcd_config.tls_dir(plan, member)
            yield f"# {folder}: CA, certificate and key for clients (server*.pem) and peers (peer*.pem)"
        for file in member_setup.files_of(plan, member, name, bootstrapped=bootstrapped):
            yield f"\n# {file.path} (mode {file.mode:04o}, root:{file.group})"
            yield file.text.rstrip()
        yield "\n# Equivalent command:"
        yield "# " + member_setup.full_command(plan, member, name).replace("\n", "\n# ") + "\n"
    if plan.discovery.by is Discovery.SRV:
        yield "### DNS"
        yield "\n".join(etcd_config.srv_records(plan))


def wizard(args: argparse.Namespace) -> Profile | None:
    """Run the wizard with the hosts or the namespace of the flags. See `_run_wizard`."""
    if args.this_host:
        raise UsageError("a new cluster cannot be bootstrapped with --this-host", "use --ssh")
    if not (sys.stdin.isatty() and sys.stdout.isatty()):
        hint = "for a profile with a `bootstrap` section: etcdtui bootstrap PROFILE --dry-run"
        raise UsageError("the wizard needs a terminal", hint)
    return _run_wizard(args, first_draft(args))


def wizard_from(args: argparse.Namespace, origin: SshProfile | KubeProfile) -> Profile | None:
    """Run the wizard with the hosts or the namespace of an open profile. See `_run_wizard`."""
    file = find_file(args.config)[0]
    is_saved = origin.name in read_config(args, required=False).profiles
    saved = saved_keys(file, origin.name) if is_saved else None
    return _run_wizard(args, draft_of(origin, saved, file))


def _run_wizard(args: argparse.Namespace, first: Draft) -> Profile | None:
    """Return the profile that the wizard has saved; None if it was cancelled, or ended by a signal.

    The profile is saved before the first change, so that `bootstrap NAME` can resume an interrupted bootstrap
    and `destroy NAME` can clean up. If the cluster is never created, the console offers to bootstrap it.
    """
    config = read_config(args, required=False)
    file = find_file(args.config)[0]
    check_writable(file)
    import_everything(config.profiles.values())
    prompter = ConsolePrompter()
    with (
        console_signals.handle_signals(),
        contextlib.closing(CliWizardBackend(file, config, prompter)) as backend,
    ):
        draft = WizardApp(first, backend, theme=config.ui.theme, prompter=prompter).run_or_raise()
    if draft is None:
        return None
    try:
        written = with_profile(file, draft.name, draft.mapping(), replace=draft.extends_profile)
        backup = save(written)
    except ConfigError:
        # Print the profile, so that the user does not have to enter it again.
        sys.stdout.write(as_yaml({draft.name: draft.mapping()}))
        raise
    # This is read after the console has closed, whether or not it has created the cluster.
    print(f"Profile {draft.name} saved to {file}; open it with `etcdtui launch {draft.name}`")
    if backup and draft.extends_profile:
        print(f"The previous file is in {backup}")
    return written.profile


def first_draft(args: argparse.Namespace) -> Draft:
    """Return a wizard draft that is prefilled from the command-line arguments."""
    draft = Draft()
    if args.ssh:
        draft.rows = [{"host": host} for host in args.ssh]
        draft.values["jump"] = ",".join(args.jump or ())
    if args.kubeconfig:
        draft.values["kubeconfig"] = str(kubeconfig_path(args.kubeconfig))
    if args.context or args.kubeconfig:
        draft.values |= {"kind": KUBE, "context": args.context or "", "namespace": args.namespace or ""}
        draft.values["statefulset"] = args.statefulset or ""
    return draft


class CliWizardBackend:
    """Implements `etcdtui.ui.wizard.app.WizardBackend`."""

    def __init__(self, file: Path, config: Config, prompter: Prompter) -> None:
        self.file = str(file)
        self._config = config
        self._prompter = prompter
        self._provider: Provider | None = None
        self._connection: dict[str, Any] = {}

    def taken(self, name: str) -> bool:
        return name == DEMO or name in self._config.profiles

    def preflight(self, draft: Draft) -> tuple[PreflightResult, ...]:
        """Run the preflight checks.

        Connections are reused as long as the connection settings are unchanged.
        """
        connection = {key: value for key, value in draft.mapping().items() if key != "bootstrap"}
        if self._provider is None or connection != self._connection:
            self.close()
            self._provider = _open_without_login(draft.profile(), self._prompter)
            self._connection = connection
            if draft.kind == HOSTS:
                # Ignore errors here, because the preflight results report unreachable hosts.
                with suppress(ProviderError):
                    self._provider.observer.connect(CONNECT_TIMEOUT)
        provider = self._provider
        assert provider.bootstrap is not None  # noqa: S101  # the profile has a plan
        provider.bootstrap.replan(draft.plan())
        return provider.bootstrap.preflight()

    def preview(self, draft: Draft) -> Sequence[tuple[str, str]]:
        """Return the profile, the steps with their calls, and all files or manifests."""
        profile = with_profile(
            Path(self.file), draft.name, draft.mapping(), replace=draft.extends_profile
        ).profile
        with contextlib.closing(_open_without_login(profile, self._prompter)) as provider:
            assert provider.bootstrap is not None  # noqa: S101  # the profile has a plan
            steps = provider.bootstrap.bootstrap_steps()
        calls = [(step.title, step.operation.summary) for step in steps]
        if draft.plan().auth:
            calls += [(step.title, step.call) for step in (auth.root_step(""), auth.enable_step(""))]
        listed = "\n".join(f"{n}. {title}\n   {call}" for n, (title, call) in enumerate(calls, 1))
        plan = draft.plan()
        records = []
        if isinstance(plan, HostsBootstrap) and plan.discovery.by is Discovery.SRV:
            records.append(("DNS records, to create first", "\n".join(etcd_config.srv_records(plan))))
        return (
            *records,
            (f"Profile, saved to {self.file}", as_yaml({draft.name: draft.mapping()})),
            ("Steps, after another review", listed),
            ("Files and commands" if draft.kind == HOSTS else "Manifests", render(profile)),
        )

    def close(self) -> None:
        if self._provider is not None:
            self._provider.close()
            self._provider = None


def render_command(args: argparse.Namespace) -> int:
    """Run `etcdtui render`. Recommendations are printed to stderr."""
    if args.name is not None:
        if args.profile != "cronjob":
            raise UsageError(f"unexpected argument: {sanitize(args.name)}", "etcdtui render cronjob PROFILE")
        sys.stdout.write(cronjob.render(args))
        return 0
    profile = by_name(args.profile, read_config(args))
    if isinstance(profile, KubeProfile | SshProfile):
        profile = _as_it_exists(profile, must_exist=args.existing)
    text = render(profile, bootstrapped=args.existing, only=args.only, is_unique=not args.existing)
    if isinstance(profile, KubeProfile | SshProfile) and profile.bootstrap is not None:
        for problem in problems(profile.bootstrap):
            print_error(f"warning: {sentence(problem)}")
    sys.stdout.write(text if text.endswith("\n") else text + "\n")
    return 0


def adopt(args: argparse.Namespace) -> int:
    file = find_file(args.config)[0]
    config = read_config(args, required=False)
    adoption.check_name(args.name)
    if args.name in config.profiles and not args.overwrite:
        text = f"{file}: profile {args.name} already exists"
        raise UsageError(text, "use another name or --overwrite")
    profile = choose(args, config)
    if not isinstance(profile, SshProfile | KubeProfile | EndpointsProfile):
        raise UsageError("no cluster specified", "use --this-host, --ssh, --context or --endpoints")

    with opened(args, config) as session:
        state = session.settled()
        prepared = adoption.prepare(file, args.name, profile, session.provider, state, config)
    sys.stdout.write(as_yaml({args.name: prepared.keys}))
    versions = sorted({s.version for s in state.answers})
    summary = f"{plural(len(state.members), 'member')}, etcd {', '.join(map(sanitize, versions))}"
    if args.dry_run:
        print_error(f"{summary}; profile not saved")
        return 0

    backup, warnings = prepared.save()
    for warning in warnings:
        print_error(f"warning: {warning}")
    backup_note = f"; backup: {backup}" if backup else ""
    launch = ["etcdtui", "launch", args.name, *(["--config", args.config] if args.config else [])]
    print_error(f"{summary}; saved to {file}{backup_note}; open it with `{shlex.join(launch)}`")
    return 0
