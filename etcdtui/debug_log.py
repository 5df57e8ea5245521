"""The debug log: commands, requests and tasks, with their durations and outcomes.

Users attach the log to public reports. So it never gets the text of an exception, the output of a program or
the body of a request, and the loggers of libraries do not write to it.
"""

import contextlib
import errno
import logging
import os
import stat
import time
import traceback
from collections.abc import Callable
from pathlib import Path
from types import TracebackType

_ROOT = logging.getLogger("etcdtui")
_ROOT.addHandler(logging.NullHandler())
_FORMAT = "%(asctime)s.%(msecs)03dZ %(process)d %(threadName)s %(name)s: %(message)s"


def logger(subject: str) -> logging.Logger:
    """Return the logger of a subject such as ``ssh``."""
    return _ROOT.getChild(subject)


class _Lines(logging.Formatter):
    def __init__(self, redact: Callable[[str], str]) -> None:
        super().__init__(_FORMAT)
        self._redact = redact

    def formatTime(self, record: logging.LogRecord, datefmt: str | None = None) -> str:
        return time.strftime(datefmt or "%Y-%m-%dT%H:%M:%S", time.gmtime(record.created))

    def format(self, record: logging.LogRecord) -> str:
        """Return one line of printable ASCII, since the names of hosts and members are untrusted."""
        return self._redact(super().format(record)).encode("unicode_escape").decode()


class _File(logging.FileHandler):
    def handleError(self, record: logging.LogRecord) -> None:
        """Drop the line. A full disk must not disturb a repair, or print over the console."""

    def close(self) -> None:
        with contextlib.suppress(OSError):
            super().close()


def start(path: Path, redact: Callable[[str], str]) -> logging.Handler:
    """Append the log to a file that only its owner can read. Raises OSError."""
    with open(path, "ab", opener=lambda name, flags: os.open(name, flags, 0o600)) as created:
        if stat.S_ISREG(os.fstat(created.fileno()).st_mode):
            os.fchmod(created.fileno(), 0o600)
        handler = _File(path, encoding="ascii")
    handler.setFormatter(_Lines(redact))
    _ROOT.addHandler(handler)
    _ROOT.setLevel(logging.DEBUG)
    return handler


def stop(handler: logging.Handler) -> None:
    _ROOT.setLevel(logging.NOTSET)
    _ROOT.removeHandler(handler)
    handler.close()


def describe(error: BaseException, causes: int = 3) -> str:
    """Return the type and the traceback of an exception and its causes, without their text."""
    code = errno.errorcode.get(error.errno or 0, "") if isinstance(error, OSError) else ""
    frames = " > ".join(
        f"{frame.f_globals.get('__name__', '?').removeprefix('etcdtui.')}:{line}"
        for frame, line in traceback.walk_tb(error.__traceback__)
    )
    text = " ".join(filter(None, (type(error).__name__, code, frames and f"at {frames}")))
    cause = error.__cause__ or error.__context__
    return f"{text}, after {describe(cause, causes - 1)}" if cause is not None and causes else text


def log_error(what: str, error: BaseException) -> None:
    """Log an exception that is not raised again."""
    if _ROOT.isEnabledFor(logging.DEBUG):
        logger("errors").debug("%s: %s", what, describe(error))


class suppress(contextlib.suppress):
    """Like `contextlib.suppress`, but logs the exception, unless it only says that a file is missing."""

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> bool:
        suppressed = bool(super().__exit__(kind, error, trace))
        if suppressed and error is not None and not isinstance(error, FileNotFoundError):
            log_error("ignored", error)
        return suppressed


class timed:
    """Logs the start of a block, and then its duration and outcome. A call that hangs has only a start."""

    outcome = ""
    """Set it to a status such as ``exit 1``. The default is the block's exception, or ``ok``."""

    def __init__(self, log: logging.Logger, what: str) -> None:
        self._log = log
        self._what = what

    def __enter__(self) -> timed:
        self._log.debug("%s: started", self._what)
        self._began = time.monotonic()
        return self

    def __exit__(self, _kind: object, error: BaseException | None, _trace: object) -> None:
        if self._log.isEnabledFor(logging.DEBUG):
            outcome = self.outcome or ("ok" if error is None else describe(error))
            self._log.debug("%s: %.1f ms, %s", self._what, (time.monotonic() - self._began) * 1000, outcome)
