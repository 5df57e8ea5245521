"""The registry of all actions."""

from etcdtui.model.health import Remedy
from etcdtui.ops.actions import addresses, bootstrap
from etcdtui.ops.actions import backups as backup_actions
from etcdtui.ops.actions import rolling as rolling_actions
from etcdtui.ops.actions.access import api_servers as api_access
from etcdtui.ops.actions.access import auth
from etcdtui.ops.actions.certs import actions as certs_actions
from etcdtui.ops.actions.cleanup.action import CLEANUP
from etcdtui.ops.actions.maintenance import actions as maintenance_actions
from etcdtui.ops.actions.members import add, peer_urls, remove, scale
from etcdtui.ops.actions.nodes import start_all
from etcdtui.ops.actions.nodes import start_stop as nodes
from etcdtui.ops.actions.purge import actions as purge_actions
from etcdtui.ops.actions.reboot.action import REBOOT
from etcdtui.ops.actions.recovery import actions as recovery_actions
from etcdtui.ops.actions.recovery import salvage, take_over
from etcdtui.ops.actions.settings import harden
from etcdtui.ops.actions.settings import set_unset as settings
from etcdtui.ops.actions.tls import enable as tls
from etcdtui.ops.engine.action import Action
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.shared.saving.first_snapshot import with_no_save
from etcdtui.ops.shortcuts import is_available
from etcdtui.providers.base import Provider

ACTIONS: tuple[Action, ...] = (
    nodes.START_NODE,
    with_no_save(nodes.STOP_NODE),
    with_no_save(nodes.RESTART_NODE),
    with_no_save(nodes.KILL_NODE),
    start_all.START_ALL,
    with_no_save(nodes.STOP_ALL),
    bootstrap.BOOTSTRAP,
    with_no_save(bootstrap.DESTROY),
    auth.AUTH_ENABLE,
    auth.AUTH_DISABLE,
    rolling_actions.MOVE_LEADER,
    add.ADD_MEMBER,
    add.PROMOTE,
    remove.REMOVE_MEMBER,
    remove.REPLACE_MEMBER,
    peer_urls.UPDATE_PEER_URLS,
    addresses.CHANGE_ADDRESS,
    with_no_save(scale.SCALE),
    with_no_save(rolling_actions.ROLLING_RESTART),
    REBOOT,
    with_no_save(settings.SET),
    with_no_save(settings.UNSET),
    with_no_save(rolling_actions.UPGRADE, only_pods=False),
    with_no_save(rolling_actions.DOWNGRADE, only_pods=False),
    backup_actions.SNAPSHOT_SAVE,
    maintenance_actions.COMPACT,
    maintenance_actions.DEFRAG,
    maintenance_actions.DEFRAG_MEMBER,
    maintenance_actions.FREE_SPACE,
    maintenance_actions.DISARM_ALARM,
    harden.HARDEN,
    CLEANUP,
    tls.ENABLE,
    certs_actions.RENEW,
    certs_actions.RENEW_KUBEADM,
    with_no_save(certs_actions.ROTATE_CA),
    purge_actions.PURGE,
    recovery_actions.RESTORE,
    recovery_actions.RECOVER_QUORUM,
    salvage.SALVAGE,
    take_over.TAKE_OVER,
    api_access.ALLOW_API_SERVERS,
)
"""All actions, in menu order. Each one whose plan can begin with a snapshot needs `with_no_save`."""


def actions_for(provider: Provider, read_only: bool) -> tuple[Action, ...]:
    """Return the actions that a provider supports. With `read_only`, omit actions that make changes."""
    return tuple(a for a in ACTIONS if is_available(a, provider, read_only))


def find_action(action_id: str) -> Action | None:
    """Return None for a plan that belongs to no action, such as the change of a key."""
    return next((action for action in ACTIONS if action.id == action_id), None)


def follow_up(plan: Plan) -> Remedy | None:
    """Return the action to offer after a plan has succeeded; None if there is none."""
    action = find_action(plan.action)
    return None if action is None or plan.undoes else action.follow_up(plan)
