"""An SSH provider for a test server."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from etcdtui.config.remote import SshProfile
from etcdtui.providers.factory import open_provider
from etcdtui.providers.ssh.provider import SshProvider
from tests.support.sshd import Sshd, keygen
from tests.support.timeouts import scaled_timeout


@contextmanager
def provider(server: Sshd, tmp: Path, connect: bool = True, **more: Any) -> Iterator[SshProvider]:
    key = tmp / "id"
    if not key.exists():
        keygen(key)
        server.authorize(key)
    (tmp / "known").write_text(server.known_hosts_line)
    profile = SshProfile(
        name="lab", hosts=(server.spot,), identity_file=key, known_hosts=tmp / "known",
        ssh_config=Path("/dev/null"), sudo=False, **more,
    )  # fmt: skip
    opened = open_provider(profile)
    assert isinstance(opened, SshProvider)
    try:
        if connect:
            opened.connect(10)
        yield opened
    finally:
        began = time.monotonic()
        opened.close()
        assert time.monotonic() - began < scaled_timeout(5)
