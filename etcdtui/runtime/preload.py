"""Loads all code at the start of the console and of `record`, so that they outlive an update of etcdtui."""

import codecs
import sys
import time
from collections.abc import Collection
from functools import cache
from pathlib import Path
from typing import IO
lazy import netrc

lazy import apprise
lazy import requests.adapters
lazy from idna import uts46data

from etcdtui.config.profiles import Profile
from etcdtui.debug_log import suppress
from etcdtui.etcd.access import anonymous_file
from etcdtui.imports import resolve_lazy_imports
from etcdtui.providers import factory, http_client
lazy from etcdtui.providers.ssh.host.required_tools import tools_by_work

_CODECS = ("ascii", "cp1252", "latin-1", "unicode_escape", "utf-16", "utf-16-be", "utf-16-le")
"""Python imports a codec on its first use."""


def import_for_profiles(profiles: Collection[Profile]) -> None:
    """Import all that sessions with these profiles can need."""
    for profile in profiles:
        factory.import_provider(profile)
    resolve_lazy_imports("etcdtui", "etcdtui.cli.commands")
    if any(profile.on_finding.apprise for profile in profiles):
        import_apprise()
    if any(profile.on_finding.url or profile.on_finding.alertmanager for profile in profiles):
        import_requests()

    for codec in _CODECS:
        codecs.lookup(codec)
    time.strptime("", "")  # imports its implementation
    # The standard library and others have lazy imports too.
    resolve_lazy_imports(*{name.partition(".")[0] for name in sys.modules.copy()} - {"etcdtui"})


def import_everything(profiles: Collection[Profile]) -> None:
    """Like `import_for_profiles`, for a console. It can find and open clusters of any kind."""
    resolve_lazy_imports(factory.__name__)
    tools_by_work()
    import_requests()
    import_for_profiles(profiles)


def import_requests() -> None:
    """Import what `http_client.send` needs."""
    resolve_lazy_imports(http_client.__name__)
    _ = uts46data  # for a host name that is not ASCII


def import_apprise() -> None:
    """Import Apprise with its plugins. If it is missing, its targets report that."""
    resolve_lazy_imports("etcdtui.runtime.monitoring.apprise_target", "etcdtui.runtime.monitoring.opsgenie")
    with suppress(ImportError, OSError):
        apprise.NotificationManager().load_modules()  # type: ignore[no-untyped-call]
        _ = netrc, uts46data  # requests imports them in a request
        # requests opens certifi's file for each connection.
        vars(requests.adapters)["DEFAULT_CA_BUNDLE_PATH"] = f"/dev/fd/{_copy_ca_bundle().fileno()}"


@cache
def _copy_ca_bundle() -> IO[bytes]:
    """Return a copy of the CA certificates of requests, which stays open."""
    content = Path(requests.utils.DEFAULT_CA_BUNDLE_PATH).read_bytes()
    copy = anonymous_file()
    copy.write(content)
    copy.seek(0)
    return copy
