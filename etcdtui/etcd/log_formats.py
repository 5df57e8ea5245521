"""Extracts etcd's own lines from the logs of container runtimes and Kubernetes distributions."""

import re
from collections.abc import Iterable, Iterator

from etcdtui.debug_log import suppress
from etcdtui.model.distributions import Distribution
from etcdtui.model.monitoring.log_line import read_logrus
from etcdtui.model.untrusted import read_json

# CRI runtimes prefix each line with the time, the stream and F (full) or P (partial).
_CRI = re.compile(r"(\S+) (?:stdout|stderr) ([FP]) (.*)", re.DOTALL)
OTHER_COMPONENTS = {
    Distribution.K3S: r'^[IWE][0-9]{4} [^"]*("[^l]|$)|^Trace\[|"logger":"etcd-client"',
    Distribution.K0S: r' level=(debug|info|warning) .*" component=([^e]|e[^t]|etcd[^ ])',
}
"""Patterns for ``grep -E`` of most lines that are not about etcd. k3s's "leaderelection lost" is kept."""
_K3S_TOPICS = re.compile(r"(?i)etcd|^Starting k3s v|up and running|removed from the cluster|leaderelection")
_KLOG = re.compile(r"[IWE]\d{4} ")
_TEMPORARY = re.compile(r'"(name|data-dir)":"([^"]*/)?etcd-tmp"')
_MAX_LINE = 1 << 20


def container_lines(lines: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yield the time and the text of each line in a log of containerd, CRI-O or Docker.

    The runtimes split long lines, which are joined again. A line in another format has no time.
    """
    time = text = ""
    for line in lines:
        time, part, is_complete = _container_entry(line)
        text += part
        if is_complete or len(text) > _MAX_LINE:
            yield time, text
            text = ""
    if text:
        yield time, text


def _container_entry(line: str) -> tuple[str, str, bool]:
    if line.startswith('{"log":'):
        with suppress(ValueError, AttributeError, KeyError):
            entry = read_json(line)
            return str(entry["time"]), entry["log"].rstrip("\r\n"), entry["log"].endswith("\n")
    match = _CRI.fullmatch(line)
    return (match[1], match[3], match[2] == "F") if match else ("", line, True)


def k0s_lines(lines: Iterable[str]) -> Iterator[str]:
    """Yield etcd's lines unwrapped, what k0s reports about etcd, and the errors of k0s itself."""
    for line in lines:
        if (entry := read_logrus(line)) is None:
            # k0s's own clients of Kubernetes and etcd write their lines unwrapped.
            if not _KLOG.match(line) and '"logger":"etcd-client"' not in line:  # text of etcd
                yield line
        elif "component=etcd" in (fields := entry.fields.split()):
            yield entry.message if any(field.startswith("stream=") for field in fields) else line
        elif entry.level in ("fatal", "panic"):
            yield line


def k3s_lines(lines: Iterable[str]) -> Iterator[str]:
    """Yield etcd's lines, and what k3s reports about etcd or its own exit.

    Before each start, k3s runs a temporary etcd on a copy of the data. Only its fatal errors are of interest.
    """
    is_temporary = False
    for line in lines:
        if entry := read_logrus(line):
            is_temporary &= not entry.message.startswith("Starting k3s v")  # text of k3s
            if entry.level in ("fatal", "panic") or _K3S_TOPICS.search(entry.message):  # text of k3s
                yield line
        elif line.startswith("{"):
            is_named = bool(_TEMPORARY.search(line))
            if '"starting an etcd server"' in line:
                is_temporary = is_named
            if not (is_temporary or is_named) or line.startswith(('{"level":"fatal"', '{"level":"panic"')):
                yield line
        elif not _KLOG.match(line) or "leaderelection lost" in line:
            yield line


def in_wrapped_lines(pattern: str) -> str:
    """Return a pattern for ``grep -E`` that also matches if a wrapper has escaped the line's quotes."""
    return pattern.replace('"', r'\\?"')
