"""Compares our parsing of generated unit files with the command that systemd and the shell really run."""

import random
import re
import shlex
from base64 import b64decode
from collections.abc import Mapping

import pytest

from etcdtui.providers.ssh.host.detect.probe import UNIT_PROPERTIES, parse_probe
from etcdtui.providers.ssh.host.detect.survey import FULL_PROBE
from etcdtui.providers.ssh.host.detect.unit import UnitCommand, start_of
from tests.labs.hosts.lab import Lab

pytestmark = pytest.mark.timeout(300)

COUNT = 16
FOLDER = "/run/generated"
ETCD = f"""#!/bin/sh
# Stands in for etcd: it writes down how it was started.
{{ printf '%s\\n' "$ETCD_A|$ETCD_B|$ETCD_C"; printf '%s\\n' "$0" "$@"; }} > {FOLDER}/$SAYS
"""
VALUES = (
    "plain",
    "two words",
    "  around  ",
    "it's",
    'a "b" c',
    "back\\slash",
    "$ETCD_A",
    "x=y",
    "a,b",
    "#no",
    "",
)
WORDS = (
    "--name=a", "--name $ETCD_A", "--name=${ETCD_B}", "$ETCD_A", '"--x=a b"', "'--y=c  d'", "--p=%%",
    "--m=a$$b", "--q=\\x41", "--z=a\\\n    --w=b", "${ETCD_A}", '"${ETCD_C}"', "--u=%n", "--e=$ETCD_A",
)  # fmt: skip
SCRIPTS = (
    "GOMAXPROCS=$(nproc) {etcd} --name=a",
    'exec {etcd} --name="$ETCD_A" --data-dir=$ETCD_B',
    "ulimit -n 1024; ETCD_C=own exec {etcd} $ETCD_B $ETCD_C",
    "cd /; set -a; . {folder}/more; {etcd} --name ${{ETCD_A:-none}} 2>&1 | cat",
    'test -d /nowhere || export ETCD_B="x y"; nice -n 5 {etcd} "$ETCD_B" # the end',
)
"""Scripts for a shell's -c option. systemd expands ${{NAMES}} in them before the shell runs."""


DISTRIBUTIONS = (
    # Units from Debian, Ubuntu, RHEL 7, SUSE, Arch, Kubespray, and third-party guides and charts.
    "Environment=ETCD_C=/var/lib/etcd\nEnvironmentFile=-ENV\nUser=etcd\nExecStart=ETCD $DAEMON_ARGS\n",
    "WorkingDirectory=/var/lib/etcd/\nEnvironmentFile=-ENV\nUser=etcd\n"
    'ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) '
    'ETCD --name=\\"${ETCD_A}\\" --data-dir=\\"${ETCD_B}\\" --listen=\\"${ETCD_C}\\""\n',
    "EnvironmentFile=-/not/there\nEnvironmentFile=ENV\nExecStart=ETCD -name ${ETCD_A} -data-dir ${ETCD_B}\n",
    "Environment=ETCD_A=%m\nUser=etcd\nGroup=etcd\nExecStart=ETCD\n",
    "User=root\nEnvironmentFile=ENV\nExecStart=ETCD\nNotifyAccess=all\n",
    "EnvironmentFile=-ENV\nExecStart=ETCD \\\n --name ${ETCD_A} \\\n # a comment\n --x=${ETCD_B} \\\n\n",
    "EnvironmentFile=ENV\nExecStartPre=/bin/true\nExecStart=ETCD-wrapper.sh --name=x $ETCD_B\n",
    "ExecStart=/usr/bin/env ETCD_A=1 nice -n -5 ETCD --config-file=/etc/etcd/%p.yml\n",
    "EnvironmentFile=ENV\nExecStart=/bin/sh -ec 'exec ETCD --name \"$$ETCD_A\" --data-dir $$ETCD_B'\n",
    # Other users, a glob for the environment files, and extra whitespace.
    "EnvironmentFile=ENV\nExecStart=/bin/su -s /bin/sh -c 'exec ETCD --name=\"$$ETCD_A\"' etcd\n",
    "EnvironmentFile=ENV\nExecStart=/sbin/runuser -u etcd -- ETCD --name=${ETCD_A}\n",
    "EnvironmentFile=ENV\nExecStart=/sbin/start-stop-daemon -S -c etcd -x ETCD -- --name=${ETCD_A} $ETCD_B\n",
    "  EnvironmentFile = -PATTERN\n ExecStart =\n  ExecStart = -ETCD  --name=${ETCD_A}\t--x=$ETCD_B \n",
)
"""Unit settings modeled on real installations, with placeholders for the binary, variables and file."""
WRAPPER = f"""#!/bin/bash
# Starts etcd.
set -eu
export ETCD_C="${{ETCD_A}}-own"
[ -d /nowhere ] && echo no
exec {FOLDER}/etcd --data-dir="$ETCD_B" "$@"
"""


def quoted(value: str, how: random.Random) -> str:
    """Quote a value for an environment file in a randomly chosen valid style."""
    escaped = value.replace("\\", "\\\\").replace('"', '\\"')
    ways = [f'"{escaped}"', f'"{escaped[:2]}\\\n{escaped[2:]}"']
    if "'" not in value:
        ways.append(f"'{value}'")
    if value == value.strip() and value[:1] not in ("'", '"'):
        ways += [value.replace("\\", "\\\\"), f" {value} ".replace("\\", "\\\\")]
    return how.choice(ways)


def unit_text(number: int, how: random.Random) -> str:
    """Generate a random unit file."""
    etcd = f"{FOLDER}/etcd"
    if how.random() < 0.4:
        script = how.choice(SCRIPTS).format(etcd=etcd, folder=FOLDER)
        start = f'/bin/{how.choice(["sh", "bash"])} -c "{script.replace(chr(34), chr(92) + chr(34))}"'
    else:
        start = " ".join([how.choice(["", "@", "-", "+"]) + etcd, *how.choices(WORDS, k=how.randint(0, 5))])
        start = start.replace(f"@{etcd}", f"@{etcd} {etcd}")
    given = how.choice(["", f"Environment=ETCD_A=own {shlex.quote('ETCD_C=from the unit')}\n"])
    return (
        f"[Service]\nType=oneshot\nEnvironment=SAYS={number}\n{given}EnvironmentFile=-{FOLDER}/{number}.env\n"
        f"EnvironmentFile=-/not/there\nExecStart={start}\n"
    )


def read_back(text: str, files: Mapping[str, str]) -> UnitCommand:
    """Return etcd's start command as etcdtui derives it from probe output."""
    return start_of(parse_probe(text).unit, lambda path: files.get(path, ""))


_PROBE_ALL = """
for number in $1; do
    systemctl start "generated-$number"
    probed=$(sh -c "$3" sh "unit=generated-$number.service" "bus_path=generated_2d${number}_2eservice" \\
        "unit_properties=$4" full=1 manifest= stopped_manifest= pidfile= data= wal= -- | base64 -w 0)
    echo "$number $(base64 -w 0 "$2/$number") $probed"
done
"""


def test_units_are_parsed_like_systemd(hosts: Lab) -> None:
    machine, how = hosts["n1"], random.Random(29)
    files = {
        f"{FOLDER}/etcd": ETCD,
        f"{FOLDER}/etcd-wrapper.sh": WRAPPER,
        f"{FOLDER}/more": "ETCD_B=sourced\n",
    }
    units = {}
    every = COUNT + len(DISTRIBUTIONS)
    for number in range(every):
        comment = how.choice(["", "# a comment\n", "; another\n\n"])
        lines = [
            f"ETCD_{name}{how.choice(['=', ' = '])}{quoted(how.choice(VALUES), how)}\n" for name in "ABC"
        ]
        files[f"{FOLDER}/{number}.env"] = comment + "".join(how.sample(lines, how.randint(0, 3)))
        text = unit_text(number, how)
        if number >= COUNT:
            text = re.sub(r"ETCD(?!_)", f"{FOLDER}/etcd", DISTRIBUTIONS[number - COUNT])
            text = text.replace("ENV\n", f"{FOLDER}/{number}.env\n").replace(
                "PATTERN", f"{FOLDER}/{number}.*"
            )
            text = f"[Service]\nType=oneshot\nEnvironment=SAYS={number}\n{text}"
        units[f"/run/systemd/system/generated-{number}.service"] = text
    try:
        script = "".join(
            f"mkdir -p $(dirname {path}); printf %s {shlex.quote(text)} > {path}\n"
            for path, text in (files | units).items()
        )
        machine.run(
            "sh", stdin=f"{script}chmod +x {FOLDER}/etcd*; chmod 777 {FOLDER}; systemctl daemon-reload"
        )
        properties = " ".join(f"-p{name}" for name in UNIT_PROPERTIES)
        seen = ""
        for first in range(0, every, 4):
            numbers = " ".join(str(number) for number in range(first, min(first + 4, every)))
            seen += machine.run("sh", "-c", _PROBE_ALL, "sh", numbers, FOLDER, FULL_PROBE, properties)
        for line in seen.splitlines():
            which, message, probed = line.split(" ")
            variables, *argv = b64decode(message).decode().split("\n")[:-1]
            text = b64decode(probed).decode()
            result = read_back(text, files)
            about = units[f"/run/systemd/system/generated-{which}.service"] + files[f"{FOLDER}/{which}.env"]
            assert [*result.argv] == argv, about
            assert "|".join(result.env.get(f"ETCD_{name}", "") for name in "ABC") == variables, about
            assert f"generated-{which}.service" in parse_probe(text).candidates, about
    finally:
        machine.run("sh", "-c", f"rm -rf {FOLDER} /run/systemd/system/generated-*; systemctl daemon-reload")
