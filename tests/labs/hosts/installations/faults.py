"""The cells that stage a fault of `tests.faults`, and then follow only the next step of `diagnose`."""

import re
import shlex
from collections.abc import Callable
from dataclasses import replace
from pathlib import PurePosixPath
from random import Random
from subprocess import CompletedProcess

import yaml

from etcdtui.exit_codes import DONE, FAILED, NO_QUORUM, WARNINGS
from tests.faults import advice
from tests.faults.fault import Fault
from tests.faults.files import broken_file
from tests.faults.layout import BINARY, CONFIG, DATA, DISK, Layout
from tests.faults.settings import wrong_setting
from tests.labs.hosts.installations.cluster import LOSE_DATA, UNIT
from tests.labs.hosts.installations.site import TARGET, Site
from tests.support.waiting import wait_until


class Hosts:
    """Gives the faults and the advice the methods of `World` that they need, on an installed cluster."""

    def __init__(self, site: Site) -> None:
        self._cluster, self._shell = site.cluster, site.shell
        self.start, self.stop = site.cluster.start, site.cluster.stop

    def etcdtui(self, *args: str) -> CompletedProcess:
        self._shell.run(shlex.join(("etcdtui", *args)), (DONE, WARNINGS))
        return CompletedProcess(args, DONE)

    def sh(self, node: str, command: str, check: bool = True) -> None:
        command = command.replace(BINARY, f"{self._cluster.folder}/etcd").replace(DATA, self._cluster.data)
        self._cluster.lab[node].run("sh", "-c", command, check=check)

    def set_setting(self, node: str, flag: str, value: object) -> None:
        """Edit the file that has the settings. None removes the setting."""
        machine, path = self._cluster.lab[node], self._cluster.config_file
        edit = {"flags": _with_flag, "env-file": _with_variable, "yaml": _with_key}
        text = edit[self._cluster.installation.config](machine.run("cat", path), flag, value)
        machine.run("sh", "-ec", f"cat > {path}; systemctl daemon-reload", stdin=text)

    def remove_setting(self, node: str, flag: str) -> None:
        self.set_setting(node, flag, None)


def _with_flag(text: str, flag: str, value: object) -> str:
    text = re.sub(rf" --{flag}=\S+", "", text)
    return text if value is None else text.replace(" --name=", f" --{flag}={value} --name=")


def _with_variable(text: str, flag: str, value: object) -> str:
    name = f"ETCD_{flag.upper().replace('-', '_')}"
    text = re.sub(rf"(?m)^{name}=.*\n", "", text)
    return text if value is None else f'{text}{name}="{value}"\n'


def _with_key(text: str, flag: str, value: object) -> str:
    config = yaml.safe_load(text) | {flag: value}
    return yaml.safe_dump({key: item for key, item in config.items() if item is not None}, sort_keys=False)


def _draw(kind: Callable[..., Fault], description: str) -> Fault:
    """Return the random fault of `make faults` that has this description."""
    layout = Layout("3.4", tls=False, names=False)
    faults = (kind(Random(seed), layout, (TARGET,)) for seed in range(5000))
    return next(fault for fault in faults if fault.description == description)


def rejected_value(site: Site) -> None:
    _stage_and_repair(site, _draw(wrong_setting, "heartbeat-interval: 1000"))


def mistyped_path(site: Site) -> None:
    """Root can create any data directory, and etcd would fill it from a separate WAL that is complete."""
    would_heal = site.cluster.account == "root" and site.installation.wal != "default"
    setting = f"wal-dir: {DISK}/wal" if would_heal else "data-dir: /var/lib/etdc"
    _stage_and_repair(site, _draw(wrong_setting, setting))


def tiny_quota(site: Site) -> None:
    _stage_and_repair(site, _draw(wrong_setting, "quota-backend-bytes: 8192"))


def permissions(site: Site) -> None:
    """Root can read any data, but cannot run a binary without execute bits."""
    path = BINARY if site.cluster.account == "root" else DATA
    _stage_and_repair(site, _draw(broken_file, f"{path} is unreadable"))


def lost_data(site: Site) -> None:
    if site.installation.size == 1:
        site.shell.run("etcdtui snapshot save prod")

    # A WAL on its own mount is lost too, or etcd would rebuild the data from it.
    fault = _draw(broken_file, f"{DATA} is missing")
    _stage_and_repair(site, replace(fault, change=lambda hosts, node: hosts.sh(node, LOSE_DATA)))


def _stage_and_repair(site: Site, fault: Fault) -> None:
    print(f"fault: {fault.description}")
    hosts = Hosts(site)
    machine, file = site.machines[TARGET], site.cluster.config_file
    intact = machine.run("cat", file)
    fault.inject(hosts)
    wait_until(lambda: _has_settled(site), f"etcd on {TARGET} answers or gives up", 60, 0.5)
    assert not site.serves(TARGET), "the fault does no harm"

    output = site.shell.run("etcdtui diagnose prod", (FAILED, NO_QUORUM, WARNINGS))
    commands, steps = next_step(output)
    assert commands or steps, "there is no next step"
    for command in commands:
        site.shell.run(command, (DONE, WARNINGS))
    if steps:
        manual = re.sub(rf"` (in|from) {re.escape(_place(site))}", rf"` \1 {CONFIG}", "; ".join(steps))
        assert advice.follow(hosts, manual), "the next step needs judgment"
    site.assert_serves()

    if not site.cluster.is_unit and site.installation.config != "yaml":
        # etcdtui repairs only the process. A later cell needs the operator's file without the fault.
        machine.run("sh", "-ec", f"cat > {file}", stdin=intact)


def _place(site: Site) -> str:
    """Return the name that a diagnosis has for the place of the settings."""
    file, config = site.cluster.config_file, site.installation.config
    if not site.cluster.is_unit and config != "yaml":
        # Only the operator knows the file from which the process has them.
        return "command line" if config == "flags" else "process environment"
    return PurePosixPath(file).name if file == UNIT else file


def _has_settled(site: Site) -> bool:
    machine = site.machines[TARGET]
    if site.cluster.pid(TARGET):
        # A member of another cluster never answers.
        if "cluster ID mismatch" in machine.run("tail", "-n", "1", "/tmp/etcd/etcd.log", check=False):
            return True
        return bool(machine.run("ss", "-Hltn", "sport = 2379")) and not site.judge.refuses(
            site.urls[TARGET], "member", "list", "--consistency=s"
        )
    return machine.run("systemctl", "is-active", "etcd", check=False).strip() in ("failed", "inactive")


def next_step(output: str) -> tuple[list[str], list[str]]:
    """Return the commands and the manual steps at the end of a diagnosis."""
    section = output.partition("\nNext step")[2]
    commands = re.findall(r"(?m)^  (etcdtui .*)", section)
    steps = [" ".join(step.split()) for step in section.split("\n  - ")[1:]]
    return commands, steps


FAULTS = (rejected_value, mistyped_path, tiny_quota, permissions, lost_data)
