"""Keeps a change or a backup off the default profile while ``ETCDCTL_ENDPOINTS`` selects another cluster.

etcdctl's commands follow the variable, so one script would read one cluster and change the other.
"""

import argparse
import contextlib
import os

from etcdtui.cli.target import has_selector, plain_profile
from etcdtui.config.profiles import Config, EndpointsProfile
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, GuardRefused
from etcdtui.model.text import sanitize
from etcdtui.providers.endpoints import normalize
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import Session

_TIMEOUT = 5.0


def require_one_cluster(args: argparse.Namespace, config: Config, session: Session) -> None:
    """Raise GuardRefused unless the variable is known to select the cluster of the default profile."""
    if has_selector(args) or session.profile != config.default or not os.environ.get("ETCDCTL_ENDPOINTS"):
        return

    profile = config.profiles[session.profile]
    other = plain_profile(args, config, os.environ)
    if isinstance(profile, EndpointsProfile) and _addresses(other) <= _addresses(profile):
        return
    cluster_id = _cluster_id(other)
    if cluster_id is not None and cluster_id == session.settled().cluster_id:
        return

    endpoints = sanitize(",".join(other.endpoints), 200)
    relation = "may be" if cluster_id is None else "is"
    raise GuardRefused(
        f"ETCDCTL_ENDPOINTS ({endpoints}) {relation} another cluster than the default profile {profile.name}",
        f"name the cluster: {profile.name}, or --endpoints {endpoints}",
    )


def _addresses(profile: EndpointsProfile) -> set[str]:
    return {normalize(url).partition("://")[2] for url in profile.endpoints}


def _cluster_id(profile: EndpointsProfile) -> int | None:
    """Return the cluster ID of the first endpoint that answers."""
    with suppress(EtcdtuiError), contextlib.closing(open_provider(profile)) as provider:
        for url in provider.seeds():
            with suppress(EtcdtuiError), contextlib.closing(provider.dial(url)) as api:
                return api.status(_TIMEOUT).cluster_id
    return None
