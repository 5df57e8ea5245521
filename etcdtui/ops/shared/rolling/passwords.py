"""The precondition of a change between etcd 3.4 and 3.5, which replicate passwords in different forms.

3.5 replicates a password's hash, in a field that 3.4 does not know. So 3.4 stores an empty password.
"""

from etcdtui.errors import EtcdtuiError
from etcdtui.model.releases.upgrade import highest, lowest
from etcdtui.model.releases.versions import HASHES_PASSWORDS_SINCE, Version
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import refusal_of
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.suggestions import Command


def check_passwords(facts: Facts, target: Version) -> Answers:
    """Refuse to begin such a change. Once the versions are mixed, it is safest to finish or revert it."""
    state = facts.state
    low = lowest(state)
    high = highest(state)
    if low is None or high is None or facts.is_diagnosis:
        return

    is_rolling = bool(state.answers) and len(state.members) != 1
    if high < HASHES_PASSWORDS_SINCE <= target and is_rolling:
        if cause := _authentication(facts.request, with_users=False):
            harm = "a password that is set during a rolling upgrade from 3.4 becomes empty on some members"
            yield refusal_of(Risk.OPEN_ACCESS, f"{cause}, and {harm}: {_safe_upgrade(facts.request)}")
    elif target < HASHES_PASSWORDS_SINCE <= low and (
        cause := _authentication(facts.request, with_users=True)
    ):
        harm = "etcd 3.4 reads the passwords in the log of 3.5 as empty"
        way = f"run {Command('auth-disable')} and delete all users first"
        yield refusal_of(Risk.OPEN_ACCESS, f"{cause}, and {harm}: {way}")


def _authentication(request: Request, *, with_users: bool) -> str:
    """Return the reason why passwords matter in this cluster, or an empty string."""
    leader = request.state.leader_row
    if leader is None or request.reader is None:
        return "authentication may be on (there is no leader to ask)"
    try:
        api = request.reader(leader.endpoint)
        if api.auth_is_on(CALL_TIMEOUT):
            return "authentication is on"
        users = api.user_names(CALL_TIMEOUT) if with_users else ()
    except EtcdtuiError as error:
        return f"authentication may be on ({sanitize(error.message, 200)})"
    return f"there are users ({sanitize(name_list(users), 200)})" if users else ""


def _safe_upgrade(request: Request) -> str:
    if planner_for(request.provider).starts_together:
        return "make sure that no client adds a user or sets a password during the upgrade"
    if request.provider.host_access is not None:
        # The version of a stopped host is unknown, so it cannot be upgraded.
        return (
            f"run {Command('stop-all')}, install the new etcd on every host, and run {Command('start-all')}"
        )
    return f"run {Command('stop-all')} first, and the upgrade then switches all members at once"
