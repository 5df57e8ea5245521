"""Remembers a manually started etcd on the operator's machine. Once it has exited, its host has no trace.

The record has only the names of secret flags and variables. Their values are saved on the host, by an action.
"""

import time
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, TypeGuard

from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.model.formats import newer
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.secret_values import public_command
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager

INCOMPLETE_FORMAT = 2
"""The format of a command with `left_out`. Earlier releases ignore it, instead of starting without them."""


class LastProcess:
    """The last process that was seen on one host. A file that is damaged or not private counts as empty."""

    def __init__(self, path: Path | None = None) -> None:
        """Without a path, nothing is remembered."""
        self._path = path

    def note(self, running: DetectedService, machine: str, pids: Iterable[int]) -> None:
        """Remember a running etcd if it can be started again as it is. Otherwise forget the previous one."""
        is_manual = running.manager is ServiceManager.PROCESS and not (
            running.contained or running.supervisor
        )
        if not is_manual:
            self.forget()
            return

        if not running.binary:
            # Without root, the binary, directory and environment of another account's process are hidden.
            known = self.values(machine)
            with suppress(KeyError, TypeError, AttributeError):
                if public_command(known["argv"], {}).argv == public_command(running.argv, {}).argv:
                    self._save(known)
                    return
            if not _is_self_contained(running):
                self.forget()
                return

        values = {
            "machine": machine,
            "binary": running.binary.removesuffix(" (deleted)") or running.argv[0],
            "argv": list(running.argv),
            "log": running.log_file,
            "uid": running.uid,
            "groups": list(running.groups),
            "cwd": running.cwd,
            "env": dict(running.env),
            "pids": sorted(pids),
        }
        self._save(values)

    def _save(self, values: dict[str, Any]) -> None:
        command = public_command(values["argv"], values["env"])
        left_out = [*values.get("left_out", ()), *command.left_out]
        public = {**values, "argv": list(command.argv), "env": command.env, **left_out_fields(left_out)}

        stored = self.values(values["machine"])
        is_unchanged = public.items() <= stored.items() and left_out == stored.get("left_out", [])
        if self._path is not None and not is_unchanged:
            _file(self._path).save({"seen_at": time.time(), **public})

    def follows(self, saved: dict[str, Any], machine: str) -> bool:
        """Return whether the process was first seen after this command had been saved on the host.

        A command without a time is from a release that remembered no process, so it counts as older.
        """
        with suppress(KeyError, TypeError):
            return bool(self.values(machine)["seen_at"] > saved.get("saved_at", 0))
        return False

    def values(self, machine: str) -> dict[str, Any]:
        """Return the process in the format of `Host.kept`. Empty unless it ran on this machine."""
        if self._path is None:
            return {}

        values = _file(self._path).load()
        if is_known_record(values) and values.get("machine") == machine:
            return values
        return {}

    def forget(self) -> None:
        if self._path is not None:
            with suppress(OSError):
                self._path.unlink(missing_ok=True)


def _file(path: Path) -> StateFile[dict[str, Any]]:
    return StateFile(path, dict[str, Any], IfUnreadable.IGNORED, INCOMPLETE_FORMAT, is_private=True)


def left_out_fields(names: Sequence[str]) -> dict[str, Any]:
    """Return the fields that mark a stored command as incomplete; none for a whole command."""
    return {"format": INCOMPLETE_FORMAT, "left_out": list(names)} if names else {}


def is_known_record(values: object) -> TypeGuard[dict[str, Any]]:
    if not isinstance(values, dict):
        return False
    return not newer(values) or (values["format"] == INCOMPLETE_FORMAT and "left_out" in values)


def _is_self_contained(running: DetectedService) -> bool:
    """Return whether the command starts the same etcd in any directory, and with any variables.

    etcd ignores its variables only if it has a configuration file.
    """
    config_file = parse_flags(running.argv).get("config-file", "")
    named = (path for name, path in running.settings.items() if path and name.endswith(("-dir", "-file")))
    return all(path.startswith("/") for path in (*running.argv[:1], config_file, running.data_dir, *named))
