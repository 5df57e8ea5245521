"""Checks that a host has the tools that the scripts declare."""

import re
from collections.abc import Collection, Mapping
from functools import cache

from etcdtui.providers.script import Script, script, scripts_in
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.tools import Work

SOURCES: Mapping[str, Work] = {
    "inspection": Work.WATCH,
    "leftovers": Work.WATCH,
    "offline": Work.DATA,
    "offline.boot": Work.RECOVER,
    "offline.sole_member": Work.RECOVER,
    "offline.v2store": Work.UPGRADE,
    "preludes": Work.DATA,
    "settings": Work.FILES,
    "ssh": Work.WATCH,
    "ssh.bootstrap": Work.INSTALL,
    "ssh.connection": Work.CONTROL,
    "ssh.host.data": Work.DATA,
    "ssh.host.data.boot": Work.RECOVER,
    "ssh.host.data.history": Work.WATCH,
    "ssh.host.data.scratch_etcd": Work.RECOVER,
    "ssh.host.detect.probe": Work.CONTROL,
    "ssh.host.detect.stamp": Work.CONTROL,
    "ssh.host.files": Work.FILES,
    "ssh.host.join": Work.INSTALL,
    "ssh.host.kubeadm.certs": Work.FILES,
    "ssh.host.releases": Work.UPGRADE,
    "ssh.host.releases.unpacking": Work.UNPACK,
    "ssh.host.service": Work.CONTROL,
    "ssh.host.service.log": Work.WATCH,
    "ssh.host.service.process_log": Work.WATCH,
    "ssh.host.settings": Work.FILES,
    "ssh.host.tls": Work.FILES,
    "ssh.host.writer": Work.FILES,
}
"""What the scripts of a package or module in `etcdtui.providers` are for. The longest name applies."""
_PACKAGE = "etcdtui.providers."
_MV_T = "mv -T"
"""BusyBox has this option since 1.34."""
_FIND = Script(
    r"""
offers() { "$1" --help 2>&1 | grep -q -e "$2"; }
for tool; do
    case $tool in
    setpriv) offers setpriv --reuid || offers nsenter -S;;
    'mv -T') ! command -v mv >/dev/null || ! command -v grep >/dev/null || offers mv -T;;
    *) command -v "$tool" >/dev/null;;
    esac || echo "$tool"
done
""",
    needs="grep",
    optional="nsenter",
)


@cache
def tools_by_work() -> Mapping[Work, frozenset[str]]:
    tools = {work: set[str]() for work in Work}
    for package in (source for source in SOURCES if "." not in source):
        for name, text in scripts_in(_PACKAGE + package).items():
            source = max((each for each in SOURCES if name.startswith(f"{_PACKAGE}{each}.")), key=len)
            tools[SOURCES[source]] |= text.needs | ({_MV_T} if re.search(r"\bmv -\w*T", text) else set())
    return {work: frozenset(names) for work, names in tools.items()}


def missing_tools(files: Files, work: Collection[Work]) -> tuple[str, ...]:
    """Return the tools that a host lacks for this work. Raises ProviderError.

    One command looks for all tools. It is repeated only while one that is needed is missing.
    """
    shell = files.host.shell
    tools = tools_by_work()
    needed = frozenset[str]().union(*(tools[each] for each in work))
    if not needed <= shell.tools:
        every = frozenset[str]().union(*tools.values())
        # sudo has a PATH of its own.
        run = shell.run_privileged if files.need_root else shell.run
        shell.tools = every - set(checked(run(script(_FIND, *sorted(every))), shell.name).text.splitlines())
    return tuple(sorted(needed - shell.tools))
