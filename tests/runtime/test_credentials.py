"""Tests replacing certificates and passwords while a real cluster is being polled."""

import contextlib
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from etcdtui.config.profiles import EndpointsProfile, Profile, TlsPaths
from etcdtui.config.remote import HostTls, KubeProfile
from etcdtui.etcd.access import Credentials, Login, Target
from etcdtui.etcd.rpc import dial
from etcdtui.model.bootstrap.plan import KubeBootstrap
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.state.quorum import quorum_status
from etcdtui.providers.base import LoggedIn
from etcdtui.providers.factory import open_for_console, open_provider
from etcdtui.runtime.polling.poller import Poller
from tests.runtime.watch import Watch, settled
from tests.support.etcd import Proc, running
from tests.support.pki import make_pki
from tests.support.sshd import profile_of, sshds
from tests.support.tools import GUARDED

WATCHED = 4.0
SELDOM = 8
"""The maximum number of requests to a rejecting member within `WATCHED` seconds.

Status, member and alarm requests back off. Otherwise each would be sent twenty times.
"""


@contextlib.contextmanager
def watching(profile: Profile, urls: list[str]) -> Iterator[Watch]:
    """Poll a cluster that accepts our credentials."""
    watch, provider = Watch(), open_provider(profile)
    # Set the seeds explicitly, because detection finds only one etcd on a host that runs several.
    setattr(provider, "seeds", lambda: tuple(urls))  # noqa: B010
    poller = Poller(provider, watch, refresh=0.2)
    poller.start()
    try:
        watch.until(settled(1))
        yield watch
    finally:
        poller.close()
        provider.close()


def count(member: Proc, text: str) -> int:
    """Return the number of times a text occurs in a member's log."""
    return member.log.read_text(errors="replace").count(text)


def reason(state: ClusterState) -> str:
    return state.rows[0].reading.reason


@contextlib.contextmanager
def directly(urls: list[str], files: tuple[Path, Path, Path]) -> Iterator[Profile]:
    yield EndpointsProfile(name="test", endpoints=tuple(urls), tls=TlsPaths(*files))


@contextlib.contextmanager
def by_ssh(_: list[str], files: tuple[Path, Path, Path]) -> Iterator[Profile]:
    """Yield an SSH profile that reads the TLS files on the host."""
    root = files[0].parent
    with sshds(root) as (server,):
        yield profile_of(server, root, host_tls=HostTls(*map(str, files)))


@pytest.mark.slow
@pytest.mark.parametrize("way", [directly, by_ssh])
def test_renewed_certificates_are_picked_up(way: Callable[..., object], tmp_path: Path) -> None:
    theirs, ours = tmp_path / "theirs", tmp_path / "ours"
    ours.mkdir()

    def copy(*names: str) -> None:
        for name in names:
            (ours / name).write_bytes((theirs / name).read_bytes())

    with running(tmp_path / "etcd", 1, tls=make_pki(theirs)) as cluster:
        (member,) = cluster.procs
        copy("ca.pem", "client.pem", "client-key.pem")
        files = ours / "ca.pem", ours / "client.pem", ours / "client-key.pem"
        with way(cluster.urls, files) as profile, watching(profile, cluster.urls) as watch:  # type: ignore[attr-defined]
            # The member switches to a new CA. We trust it too, but our certificate is still from the old CA.
            make_pki(theirs)
            copy("ca.pem")
            member.kill()
            member.start()
            _, refused = watch.until(lambda shot: "client certificate" in reason(shot))
            assert refused.rows[0].state is State.UNKNOWN
            assert quorum_status(refused).is_uncertain
            before = count(member, "rejected connection")
            time.sleep(WATCHED)
            assert count(member, "rejected connection") - before <= SELDOM
            copy("client.pem", "client-key.pem")
            watch.until(settled(1), since=time.monotonic())


@pytest.mark.slow
def test_changed_password_file_is_picked_up(tmp_path: Path) -> None:
    file = tmp_path / "password"
    file.write_text("one\n")
    with running(tmp_path / "etcd", 1, GUARDED) as cluster:
        (member,) = cluster.procs
        for words in ("user add root:one", "user grant-role root root", "auth enable"):
            cluster.etcdctl(*words.split())
        profile = EndpointsProfile(
            name="test", endpoints=tuple(cluster.urls), user="root", password_file=file
        )
        with watching(profile, cluster.urls) as watch:
            user = Login(Credentials("root", "one"))
            admin = dial(Target(member.client_url, member.client_url.split("//")[1], login=user))
            admin.user_password(Credentials("root", "two"), 5)
            admin.close()
            _, refused = watch.until(lambda shot: "wrong user name or password" in reason(shot))
            assert refused.rows[0].state is State.NOT_PERMITTED
            before = count(member, "invalid password")
            time.sleep(WATCHED)
            assert count(member, "invalid password") - before <= SELDOM
            file.write_text("two\n")
            watch.until(settled(1), since=time.monotonic())


def test_kube_provider_reloads_its_password_file(tmp_path: Path) -> None:
    """The user defaults to the one that the bootstrap creates."""
    file = tmp_path / "password"
    file.write_text("first\n")
    boot = KubeBootstrap(auth=True)
    provider = open_for_console(KubeProfile(name="new", password_file=file, bootstrap=boot)).provider
    assert isinstance(provider, LoggedIn) and provider.sources.files == (file,)
    file.write_text("second\n")
    assert provider.sources.user is not None
    assert provider.sources.user() == Credentials("root", "second")
    provider.close()
