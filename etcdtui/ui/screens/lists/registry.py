"""The lists that the console opens by name. Each name is also the ID of a key in `etcdtui.ui.keymap`."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from etcdtui.runtime.session import Session
from etcdtui.ui.screens.lists.access import RolesScreen, UsersScreen
from etcdtui.ui.screens.lists.alarms import AlarmsScreen
from etcdtui.ui.screens.lists.audit import AuditScreen
from etcdtui.ui.screens.lists.base import ListScreen
from etcdtui.ui.screens.lists.certificates import CertificatesScreen
from etcdtui.ui.screens.lists.leases import LeasesScreen
from etcdtui.ui.screens.lists.leftovers import LeftoversScreen
from etcdtui.ui.screens.lists.requests import RequestsScreen
from etcdtui.ui.screens.lists.settings import SettingsScreen
from etcdtui.ui.screens.lists.snapshots import SnapshotsScreen

LISTS: Mapping[str, Callable[[Session], ListScreen[Any, Any]]] = {
    "alarms": AlarmsScreen,
    "audit": AuditScreen,
    "certificates": CertificatesScreen,
    "leases": LeasesScreen,
    "leftovers": LeftoversScreen,
    "requests": RequestsScreen,
    "roles": RolesScreen,
    "settings": SettingsScreen,
    "users": UsersScreen,
    "snapshots": SnapshotsScreen,
    "boot-snapshot": partial(SnapshotsScreen, boots_newest=True),
}
