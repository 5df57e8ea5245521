"""Faults in etcd's files."""

import subprocess
from random import Random

from tests.faults.fault import Fault, neighbor, word
from tests.faults.layout import BINARY, CONFIG, DATA, PKI, Layout
from tests.support.authority import Authority

_ROLES = {
    CONFIG: r"config(uration)?[ -]file|etcd\.yaml",
    BINARY: r"\b(binary|executable)\b",
    DATA: r"data[ -]dir|\b(no|its|their|'s) data\b",
    f"{DATA}/member/snap/db": r"\bdatabase\b|snap/db|\b(db|backend) file",
    f"{DATA}/member/wal": r"\bwal\b|write-ahead log",
}
_TLS_ROLES = {
    f"{PKI}/ca.crt": r"\bca\.crt|\bCA[ -](file|cert|bundle)|\btrust(s|ed)( \w+){0,2} CA\b|\b(its|'s) CA\b",
    f"{PKI}/server.crt": rf"\b(server|serving)[ .](cert|crt)|{word('cert-file')}",
    f"{PKI}/server.key": rf"\b(server|serving)[ .]key|key of \w+ server cert|{word('key-file')}",
    f"{PKI}/peer.crt": r"\bpeer[ .-](cert|crt)",
    f"{PKI}/peer.key": r"\bpeer[ .-]key|key of \w+ peer cert",
}
_COMMANDS = {
    "missing": "rm -r {0}",
    "empty": "find {0} -type f -exec truncate -s 0 {{}} +",
    "unreadable": "chown -R root: {0} && chmod -R go= {0}",
}
# setpriv still has root's capabilities when it executes the binary, so only the execute bits stop it.
_SPECIAL_COMMANDS = {(BINARY, "unreadable"): "chmod 600 {0}", (DATA, "empty"): "rm -r {0}/*"}


def broken_file(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    roles = _ROLES | (_TLS_ROLES if layout.tls else {})
    path = random.choice(list(roles))
    defects = list(_COMMANDS)
    is_ca, is_certificate = path.endswith("ca.crt"), path.endswith(".crt")
    if len(nodes) == 1 and path != BINARY and not is_ca:
        defects.append("another host's")
    if is_certificate:
        defects += ["another CA's"] * 2
    defect, foreign = random.choice(defects), Authority(random.choice(["etcd-ca", "kubernetes"]))

    def change(world, node):
        if defect in _COMMANDS:
            world.sh(node, _SPECIAL_COMMANDS.get((path, defect), _COMMANDS[defect]).format(path), check=True)
        elif defect == "another host's":
            # A certificate is copied with its key. Copying only the key covers the mismatch.
            for copied in [path, path[:-3] + "key"] if is_certificate else [path]:
                world.sh(node, f"rm -r {copied}", check=True)
                source, target = world.path(neighbor(node), copied), world.path(node, copied)
                subprocess.run(["cp", "-a", source, target], check=True)
        elif is_ca:
            world.write(node, path, foreign.pem)
        else:
            world.issue(node, path.removeprefix(f"{PKI}/").removesuffix(".crt"), foreign)

    return Fault(f"{path} is {defect}", nodes, [word(path), roles[path]], change)
