"""Missing mounts. The scripts are real; fstab and the unit files are the test's, and nothing gets mounted."""

import shlex
import shutil
import subprocess
from random import Random

import pytest

from etcdtui.providers.ssh.host.detect import mounts


class Machine:
    def __init__(self, root, shell):
        self.root, self.shell, self.mounted, self.needs = root, shell, [], ""
        self.units = root / "units"
        (self.units / "local-fs.target.wants").mkdir(parents=True)

    def fstab(self, *lines):
        (self.root / "fstab").write_text("\n".join(lines).replace("@", str(self.root)))

    def unit(self, name, place, *, enabled):
        (self.units / name).write_text(f"[Mount]\nWhat=/dev/sdb\n#Where=/old\nWhere = {self.root}/{place}")
        if enabled:
            (self.units / "local-fs.target.wants" / name).symlink_to(self.units / name)

    def fill(self, data):
        for file in ("member/wal/0.wal", "member/snap/db"):
            (path := self.root / data / file).parent.mkdir(parents=True)
            path.touch()

    def commands(self, data, wal=""):
        def run(argv):
            output = subprocess.run(
                [*self.shell, *argv[1:]], capture_output=True, text=True, check=True
            ).stdout
            more = "".join(f"mounted 9000 0 {self.root}/{place}\n" for place in self.mounted) + self.needs
            return output if "\0" in output else output + more

        storage = mounts.read_storage(run, f"{self.root}/{data}", wal and f"{self.root}/{wal}")
        return [mount.command.replace(str(self.root), "@") for mount in storage.missing()]


@pytest.fixture(params=[["sh"], ["busybox", "sh"]], ids=" ".join)
def machine(request, tmp_path, monkeypatch):
    if not shutil.which(request.param[0]):
        pytest.skip("needs busybox")
    monkeypatch.setattr(mounts, "FSTAB", str(tmp_path / "fstab"))
    monkeypatch.setattr(mounts, "UNIT_DIRECTORIES", (str(tmp_path / "units"),))
    for name in ("disk", "my disk", "lib"):
        (tmp_path / name).mkdir()
    return Machine(tmp_path, request.param)


def test_mount_above_the_data_or_the_wal_is_found(machine):
    machine.fstab("LABEL=a @/disk/ ext4 nofail 0 2", r"LABEL=b @/my\040disk xfs", "LABEL=c @/disk/sub xfs")
    assert machine.commands("disk") == machine.commands("disk/a/b") == ["mount @/disk"]
    assert machine.commands("lib", wal="my disk/wal") == ["mount '@/my disk'"]
    assert machine.commands("disk/sub/etcd") == ["mount @/disk", "mkdir -p @/disk/sub && mount @/disk/sub"]
    machine.mounted = ["disk", r"my\040disk"]
    assert machine.commands("disk", wal="my disk/wal") == []


@pytest.mark.slow
def test_symlinks_are_followed_to_a_target_that_does_not_exist(machine):
    (machine.root / "lib/etcd").symlink_to("../alias/deep/etcd")
    (machine.root / "alias").symlink_to(machine.root / "disk")
    (machine.root / "loop").symlink_to("loop")
    machine.fstab("LABEL=a @/disk ext4 defaults")
    assert machine.commands("lib/etcd") == ["mount @/disk"]
    assert machine.commands("loop") == []
    machine.fstab("LABEL=a @/alias ext4 defaults")
    assert machine.commands("disk/etcd") == ["mount @/alias"]
    machine.mounted = ["disk"]
    assert machine.commands("lib/etcd") == []


def test_source_of_a_bind_mount_is_mounted_first(machine):
    machine.fstab("@/disk/etcd @/lib none bind", "LABEL=a @/disk ext4 nofail")
    assert machine.commands("lib") == ["mount @/disk", "mount @/lib"]
    machine.mounted = ["lib"]
    assert machine.commands("lib") == ["mount @/disk", "umount @/lib && mount @/lib"]
    machine.mounted = ["lib", "disk"]
    (machine.root / "disk/etcd").mkdir()
    assert machine.commands("lib") == ["umount @/lib && mount @/lib"]
    machine.fill("lib")
    assert machine.commands("lib") == []


def test_healthy_host_is_quiet(machine):
    machine.fill("disk/etcd")
    machine.fstab(
        "# LABEL=old @/disk ext4 defaults", "  #LABEL=old @/disk ext4", "", "broken",
        "/swapfile none swap sw", "/dev/sdb @/disk swap sw", "LABEL=root / ext4 defaults",
        "LABEL=a @/dis ext4", "LABEL=b @/disk/etcd2 xfs",
        "LABEL=c @/disk ext4 nofail,noauto", "nfs:/ @/disk/etcd nfs x-systemd.automount",
    )  # fmt: skip
    machine.unit("disk.mount", "disk", enabled=False)
    assert machine.commands("disk/etcd") == []


def test_optional_mount_counts_without_data_or_if_the_unit_requires_it(machine):
    machine.fstab("LABEL=a @/disk ext4 noauto")
    assert machine.commands("disk/etcd") == ["mount @/disk"]
    machine.fill("disk/etcd")
    machine.needs = f"needs /var/tmp {machine.root}/disk/etcd\n"
    assert machine.commands("disk/etcd") == ["mount @/disk"]


def test_enabled_mount_unit_counts_although_old_data_lies_below(machine):
    machine.fill("disk")
    machine.unit(r"etcd\x2ddisk.mount", "disk", enabled=True)
    assert machine.commands("disk") == [r"systemctl start 'etcd\x2ddisk.mount'"]


def test_mount_that_a_later_one_covers_is_not_visible():
    lines = ["1 0 /", "2 1 /var/lib/etcd", "3 1 /var", "4 3 /var/log", "5 1 /variety"]
    assert mounts.visible_mounts(lines) == {"/", "/var", "/var/log", "/variety"}


def test_fstab_parser_reads_escaped_paths_and_survives_noise():
    for seed in range(300):
        rng = Random(seed)
        point = "/a" + "".join(rng.choices("ab 0\t\\#'$é\xa0", k=rng.randrange(8)))
        field = "".join(f"\\{ord(char):03o}" if char in " \t\\" else char for char in point)
        gap = rng.choice([" ", "\t", " \t "])
        (entry,) = mounts.parse_fstab(
            [gap.join(["", "LABEL=x", field, "ext4", "nofail", "0"][: rng.randint(3, 6)])]
        )
        assert shlex.split(entry.command) == ["mount", point] and entry.is_automatic, seed
        noise = "".join(rng.choices(["/", " ", "\\", "000", "777", "#", "\0", "bind", ",", ".."], k=20))
        assert all(own.point.startswith("/") and "\0" not in own.point for own in mounts.parse_fstab([noise]))


def test_only_a_data_disk_is_missing_elsewhere(machine):
    def run(argv):
        return subprocess.check_output([*machine.shell, *argv[1:]], text=True)

    machine.fstab(
        "LABEL=a @/ssd ext4 defaults,nofail 0 2",
        "LABEL=b @/usb ext4 noauto",
        "LABEL=c @/lazy xfs x-systemd.automount",
        "/dev/sr0 @/cdrom udf,iso9660 defaults",
        "/dev/sdc1 @/stick auto user,nofail",
        "nas:/backups @/nas nfs4 defaults",
        "LABEL=d /boot/efi2 auto defaults",
        "/swap.img none swap sw",
    )
    storage, disks = mounts.read_mounts(run, f"{machine.root}/lib")
    assert (storage.mounts, [disk.point for disk in disks]) == ((), [f"{machine.root}/ssd"])
