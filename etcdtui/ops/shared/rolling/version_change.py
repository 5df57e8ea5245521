"""The preconditions of the steps that give a node another etcd version."""

from collections.abc import Mapping

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import warning
from etcdtui.model.releases.upgrade import (
    DOWNGRADE_COMPAT_FLAG,
    MIN_DOWNGRADE_TO_34,
    has_older_than,
    highest,
    lowest,
    storage_gates,
)
from etcdtui.model.releases.versions import Version, parse_version
from etcdtui.model.settings.setting import Setting, variable_of
from etcdtui.model.settings.versions import REJECTS_TWICE_SINCE, ignored, in_effect, refused, set_twice
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.rolling import (
    CanDowngrade,
    CanUpgrade,
    RestartWithVersion,
    SwitchVersion,
)
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.rolling.passwords import check_passwords
from etcdtui.providers.capabilities import settings_of

NodeSettings = Mapping[str, tuple[Setting, ...]]


def target_version(facts: Facts) -> Version | None:
    """Return the version that the steps switch to. None for an undo, whose version has run here before."""
    changes = (*all_args(facts.steps, SwitchVersion), *all_args(facts.steps, RestartWithVersion))
    if not changes or facts.plan.undoes:
        return None
    return parse_version(changes[0].version)


def check_version_change(facts: Facts) -> Answers:
    """Check that the new version accepts the nodes' settings and files, and has space to work."""
    if (target := target_version(facts)) is None:
        return

    settings = settings_of(facts.provider)
    given = {sanitize(node.name): settings.node_settings(node.name) for node in facts.state.nodes}
    yield from _check_compatible(facts.state, target, given)
    yield from _check_set_once(facts.state, target, given)
    yield from _check_settings(facts.state, target, given)
    yield from _check_crls(facts.request, target)
    yield from check_passwords(facts, target)

    has_gates = any(
        isinstance(check, (CanUpgrade, CanDowngrade)) for step in facts.plan.steps for check in step.guards
    )
    if not has_gates:
        for gate in storage_gates(facts.state):
            yield Refusal(gate.text, Lift.WAIVER)


def _check_settings(state: ClusterState, target: Version, given: NodeSettings) -> Answers:
    """Refuse settings with which the target version does not start, or which would silently stop working."""
    to = target.minor
    if text := _by_nodes({name: refused(settings, target) for name, settings in given.items()}):
        yield Refusal(
            f"etcd {to} does not start with these settings: {text}",
            hint="remove or rename them, and restart the nodes first",
        )

    running = lowest(state) or target
    lost = {name: ignored(in_effect(settings, running), target) for name, settings in given.items()}
    if text := _by_nodes(lost):
        yield Refusal(
            f"etcd {to} ignores these settings, so they would stop working: {text}",
            hint="remove or rename them, and restart the nodes first",
        )
    elif text := _by_nodes({name: ignored(settings, target) for name, settings in given.items()}):
        yield warning(f"etcd {to} ignores settings of {text}")


def _check_set_once(state: ClusterState, target: Version, given: NodeSettings) -> Answers:
    """Refuse for a unit like CentOS 7's, which passes some of its variables as flags too."""
    if target < REJECTS_TWICE_SINCE or not has_older_than(state, REJECTS_TWICE_SINCE):
        return
    if text := _by_nodes({name: set_twice(settings) for name, settings in given.items()}):
        yield Refusal(
            f"etcd {target.minor} does not start with a flag that is also set as a variable: {text}",
            hint="remove these flags first, and keep their values in the ETCD_ variables",
        )


def _check_crls(request: Request, target: Version) -> Answers:
    """Refuse if the upgrade reaches etcd 3.6, which reads a CRL only in DER format."""
    provider = request.provider
    low = lowest(request.state)
    if low is None or not low.minor < (3, 6) <= target.minor or provider.inspector.node_config is None:
        return
    in_pem = {}
    for node in request.state.nodes:
        # The restart check reports a node that cannot be read.
        with suppress(ProviderError):
            config = provider.inspector.node_config(node.name)
            in_pem[sanitize(node.name)] = tuple(
                f"{name} {sanitize(config.settings.get(name), 200)}"
                for name, file in config.files.items()
                if name.endswith("crl-file") and b"-----BEGIN" in file.pem
            )
    if text := _by_nodes(in_pem):
        yield Refusal(
            f"etcd {target.minor} rejects all clients or peers if their CRL is in PEM format: {text}",
            hint="convert the file with `openssl crl -outform DER` first; the running etcd reads DER too",
        )


def _by_nodes(by_node: Mapping[str, tuple[str, ...]]) -> str:
    """Group settings by the nodes that have them, e.g. ``n1, n2: --proxy (etcd.service)``."""
    same: dict[tuple[str, ...], list[str]] = {}
    for name, texts in by_node.items():
        same.setdefault(texts, []).append(name)
    return "; ".join(f"{name_list(names)}: {', '.join(texts)}" for texts, names in same.items() if texts)


def _check_compatible(state: ClusterState, target: Version, given: NodeSettings) -> Answers:
    """Check that all nodes have the setting that lets etcd 3.4 start on data written by 3.5.

    Refuses if any node lacks it.
    """
    low = lowest(state)
    high = highest(state)
    if low is None or high is None or target.minor != MIN_DOWNGRADE_TO_34.minor or high < (3, 5, 0):
        return
    without = [name for name, settings in given.items() if not any(map(_is_compatible, settings))]
    # During an unfinished upgrade from 3.4 the data is still in 3.4 format, so the setting is not needed. If
    # some nodes already have the setting, the upgrade did finish and this is a partial downgrade.
    if without and (low.minor > target.minor or len(without) < len(given)):
        variable = variable_of(DOWNGRADE_COMPAT_FLAG)
        yield Refusal(
            f"etcd {target} does not start on data of 3.5 without {variable}=true: {', '.join(without)}",
            hint=f"set the variable, or {DOWNGRADE_COMPAT_FLAG}: true in the configuration file; "
            "3.5 ignores both",
        )


def _is_compatible(setting: Setting) -> bool:
    return setting.name == DOWNGRADE_COMPAT_FLAG and setting.value.lower() in ("", "true", "1", "t")
