"""An example of each script that a function puts together, by the qualified name of that function."""

from __future__ import annotations

from etcdtui.providers.script import Script
from etcdtui.providers.ssh.connection import shell

GENERATED: dict[str, Script] = {
    "etcdtui.providers.ssh.connection.shell.repeated": shell.repeated("echo"),
}
