"""Discovers clusters that have no profile, on this machine and in the kubeconfig's contexts."""

import os
import socket
import tempfile
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import closing
from functools import partial
from pathlib import Path

from etcdtui.config.profiles import EndpointsProfile, Profile
from etcdtui.config.remote import KubeProfile, SshProfile, this_host_name
from etcdtui.errors import ProviderError
from etcdtui.etcd.sockets import IoTasks
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.installed import has_etcd
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import contexts, open_access
from etcdtui.providers.kube.statefulset.selection import candidates_in_all_namespaces

LOCAL = ("127.0.0.1", 2379)
"""The default client address of an etcd on this machine."""
Found = tuple[tuple[Profile, ...], str]
"""The clusters found in one location, and a status line about the search."""


def with_this_host(known: Sequence[Profile], *, is_first: bool) -> Sequence[Profile]:
    """Add a profile for the etcd that is installed on this host, unless there is one already."""
    this_host = SshProfile(name=this_host_name(), this_host=True)
    if _this_host_in(known) or any(profile.name == this_host.name for profile in known) or not has_etcd():
        return known
    return (this_host, *known) if is_first else (*known, this_host)


def _this_host_in(profiles: Iterable[Profile]) -> str:
    """Return the name of the profile that manages this host, or an empty string."""
    return next((p.name for p in profiles if isinstance(p, SshProfile) and p.this_host), "")


def search(
    known: Iterable[Profile],
    on_result: Callable[[Iterable[Profile], str], object],
    environ: Mapping[str, str] = os.environ,
    *,
    log_in: bool = False,
) -> IoTasks:
    """Search all locations in parallel, without blocking. Closing the result ends the search.

    Args:
        known: profiles whose clusters are skipped.
        on_result: called from other threads with each location's clusters and status line.
        log_in: whether to run the login plugins of all contexts. Each plugin may open a browser.
    """
    known = tuple(known)
    tasks = IoTasks("discovery")

    def search_one(place: Callable[[], Found]) -> None:
        profiles, text = place()
        if not tasks.closed.is_set():
            on_result([profile for profile in profiles if not _is_known(profile, known)], text)

    names = contexts(environ)
    places: list[Callable[[], Found]] = []
    if listed_name := _this_host_in(known):
        on_result((), f"this machine: etcd is installed, listed as {listed_name}")
    else:
        places.append(on_this_machine)
    for name, plugin in names.items():
        if log_in or not plugin:
            places.append(partial(in_context, name, environ, tasks))
        else:
            text = f"context {sanitize(name, 60)}: logs in with {sanitize(Path(plugin).name, 40)}"
            on_result((), f"{text}: use `etcdtui launch --all` to search it")
    for place in places:
        tasks.spawn("search", partial(search_one, place))
    if not names:
        on_result((), "kubeconfig: no contexts")
    return tasks


def on_this_machine() -> Found:
    """Return the etcd that listens on the default client port of this machine."""
    address = "{}:{}".format(*LOCAL)
    try:
        socket.create_connection(LOCAL, timeout=1).close()
    except OSError:
        return (), f"this machine: nothing listens at {address}"
    return (EndpointsProfile(name="localhost", endpoints=(address,)),), f"this machine: {address}"


def in_context(context: str, environ: Mapping[str, str] = os.environ, tasks: IoTasks | None = None) -> Found:
    """Return the etcd clusters in a Kubernetes cluster, as far as permissions allow."""
    name = f"context {sanitize(context, 60)}"
    with tempfile.TemporaryDirectory(prefix="etcdtui-") as keys:
        try:
            with closing(Api(open_access(context, keys=Path(keys), environ=environ, tasks=tasks))) as api:
                candidates = candidates_in_all_namespaces(api)
        except ProviderError as error:
            return (), f"{name}: {sanitize(error.message, 200)}"
    profiles = tuple(
        KubeProfile(
            name=f"{sanitize(context)}/{candidate.label}",
            context=context,
            namespace=candidate.namespace,
            statefulset=candidate.statefulset,
            static_pods=candidate.static,
        )
        for candidate in candidates
    )
    summary = (
        plural(len(profiles), "cluster") if profiles else "no etcd found that you have permission to read"
    )
    return profiles, f"{name}: {summary}"


def _is_known(profile: Profile, known: Iterable[Profile]) -> bool:
    """Return whether a known profile refers to the same cluster."""
    if isinstance(profile, EndpointsProfile):
        addresses = {f"{host}:{LOCAL[1]}" for host in ("127.0.0.1", "localhost", "[::1]")}
        return any(
            isinstance(other, EndpointsProfile) and addresses & {e.split("://")[-1] for e in other.endpoints}
            for other in known
        )
    return isinstance(profile, KubeProfile) and any(
        isinstance(other, KubeProfile)
        and other.context in ("", profile.context)
        and other.namespace in ("", profile.namespace)
        and (other.static_pods or other.statefulset in ("", profile.statefulset))
        and (other.static_pods, other.selector) == (profile.static_pods, profile.selector)
        for other in known
    )
