"""The precondition of an upgrade that changes the default of ``enable-v2``."""

from etcdtui.model.notes import warning
from etcdtui.model.releases.upgrade import has_older_than
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.versions import V2_OFF_SINCE
from etcdtui.model.text import describe_v2_keys, name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.recovery.v2_keys import existing_keys
from etcdtui.ops.shared.rolling.version_change import target_version
from etcdtui.providers.capabilities import settings_of
from etcdtui.suggestions import Command


def check_v2_stays_on(facts: Facts) -> Answers:
    """Refuse to turn off a v2 API that has keys, and is only on by default."""
    target = target_version(facts)
    if target is None or facts.is_diagnosis:
        return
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
        yield Refusal(f"{change}, and it may have keys ({keys.reason}): {advice}", Lift.WAIVER)
    elif keys:
        yield Refusal(f"{change}, so clients would lose access to {describe_v2_keys(keys)}: {advice}")
    else:
        yield warning(f"{change}. It has no keys; {advice}")


def _decides_v2(setting: Setting) -> bool:
    """etcd ignores an empty variable."""
    return setting.name == "enable-v2" and (setting.is_flag or bool(setting.value))
