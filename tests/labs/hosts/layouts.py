"""Runs a real etcd with the files that third-party installers use, as found in each project's source."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.packages import install


@dataclass(frozen=True, kw_only=True)
class Layout:
    """One way of running etcd.

    In the files, FLAGS, VARIABLES and SETTINGS are replaced with the member's settings.
    """

    name: str
    files: Mapping[str, str]
    start: str
    """A shell script, run as root, that starts etcd."""
    end: str
    """A shell script that stops etcd and cleans up."""
    data: str
    shown: str
    """The description of the service that the console is expected to show."""
    refused: Mapping[str, str] = field(default_factory=dict)
    """Refused actions, each with part of the reason. ``stop`` stands for start, stop, restart and kill."""
    returns: bool = True
    """Whether etcd is restarted automatically after a kill."""
    unit: str = ""
    """The unit that the profile must name if the console has never seen etcd running."""
    packages: tuple[str, ...] = ()
    settings: Mapping[str, str] = field(default_factory=dict)
    prepare: Callable[[Machine], None] = lambda _: None
    """Installs anything that is needed besides the packages and files."""


class LayoutCluster(LabCluster):
    """A cluster whose nodes run etcd according to their layouts."""

    def __init__(self, lab: Lab, layouts: Sequence[Layout]) -> None:
        super().__init__(lab, ("unit",) * len(layouts))
        self.layouts = dict(zip((m.name for m in lab.nodes), layouts, strict=True))

    def settings(self, machine: Machine) -> dict[str, str]:
        layout = self.layouts[machine.name]
        return {**super().settings(machine), "data-dir": layout.data, **layout.settings}

    def data_of(self, machine: Machine) -> str:
        return self.layouts[machine.name].data

    def _lay(self, machine: Machine) -> None:
        layout, settings = self.layouts[machine.name], self.settings(machine)
        if layout.packages:
            install(machine, *layout.packages)
        layout.prepare(machine)
        variables = [f'ETCD_{k.upper().replace("-", "_")}="{v}"' for k, v in settings.items()]
        for path, text in layout.files.items():
            text = text.replace("FLAGS", " ".join(self.flags(machine)))
            text = text.replace("PLAIN", "\n".join(variables).replace('"', ""))
            text = text.replace("SETTINGS", "\n".join(f"{k}: {v}" for k, v in settings.items()))
            machine.write(path, text.replace("VARIABLES", "\n".join(variables)))
        machine.run("systemctl", "daemon-reload")

    def _start(self, machine: Machine) -> None:
        machine.run("sh", "-c", self.layouts[machine.name].start)

    def wait_healthy(self, timeout: float = 90) -> None:
        # Some layouts have to unpack an image first.
        super().wait_healthy(timeout)

    def down(self) -> None:
        """Stop everything that the layouts started and remove their files."""
        for machine in self.lab.nodes:
            machine.run("sh", "-c", self.layouts[machine.name].end, check=False)
            self.clear(machine)
