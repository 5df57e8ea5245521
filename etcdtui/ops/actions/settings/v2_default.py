"""The precondition of an upgrade that turns off the v2 API, or that deletes its keys."""

from etcdtui.model.notes import warning
from etcdtui.model.releases.upgrade import has_older_than
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.versions import V2_OFF_SINCE, V2_REMOVED_IN
from etcdtui.model.text import describe_v2_keys, name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine.answers import Refusal, refusal_of
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.recovery.v2_keys import existing_keys, served_keys
from etcdtui.ops.shared.rolling.version_change import target_version
from etcdtui.providers.capabilities import data_of, settings_of
from etcdtui.suggestions import Command


def check_v2_stays_on(facts: Facts) -> Answers:
    """Refuse to turn off a v2 API that has keys, and is only on by default."""
    target = target_version(facts)
    if target is None or facts.is_diagnosis:
        return
    if target >= V2_REMOVED_IN and has_older_than(facts.state, V2_REMOVED_IN):
        yield from _check_not_dropped(facts)
    if target < V2_OFF_SINCE or not has_older_than(facts.state, V2_OFF_SINCE):
        return

    nodes = []
    for node in facts.state.nodes:
        settings = settings_of(facts.provider).node_settings(node.name)
        if not any(map(_decides_v2, settings)):
            nodes.append(sanitize(node.name))
    if not nodes:
        return

    change = f"etcd {target.minor} turns off the v2 API on {name_list(nodes)}"
    advice = f"to keep it on, first run {Command('settings set', ('enable-v2=true',))}"
    keys = existing_keys(facts.request)
    if isinstance(keys, Unknown):
        yield refusal_of(Risk.LOCKOUT, f"{change}, and it may have keys ({keys.reason}): {advice}")
    elif keys:
        yield Refusal(f"{change}, so clients would lose access to {describe_v2_keys(keys)}", hint=advice)
    else:
        yield warning(f"{change}. It has no keys; {advice}")


def _check_not_dropped(facts: Facts) -> Answers:
    """By default, etcd 3.6 does not start on v2 keys, and leaves them intact. A setting turns that off."""
    if (served := served_keys(facts.request)) and not isinstance(served, Unknown):
        yield Refusal(
            f"etcd 3.6 has no v2 API, so clients would lose access to {describe_v2_keys(served)}",
            hint="move them to the v3 API, delete them, and turn off enable-v2 first",
        )

    nodes = [
        sanitize(node.name)
        for node in facts.state.nodes
        if any(map(_gives_up_v2, settings_of(facts.provider).node_settings(node.name)))
    ]
    if not nodes:
        return

    # The API hides some keys or is off, and the volume of a running pod cannot be read.
    is_readable = data_of(facts.provider).tools is not None
    keys = existing_keys(facts.request) if is_readable else Unknown("the data cannot be read")
    if keys:
        lost = f"any v2 keys ({keys.reason})" if isinstance(keys, Unknown) else describe_v2_keys(keys)
        way = f"first run {Command('settings unset', ('v2-deprecation',))}"
        text = f"with v2-deprecation on {name_list(nodes)}, etcd 3.6 gives up {lost}: {way}"
        yield refusal_of(Risk.DATA_LOSS, text)


def _gives_up_v2(setting: Setting) -> bool:
    return setting.name == "v2-deprecation" and setting.value not in ("", "not-yet", "write-only")


def _decides_v2(setting: Setting) -> bool:
    """etcd ignores an empty variable."""
    return setting.name == "enable-v2" and (setting.is_flag or bool(setting.value))
