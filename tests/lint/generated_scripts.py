"""An example of each script that a function puts together, by the qualified name of that function."""

from etcdtui.providers.kube.statefulset.bitnami.join_command import _joining
from etcdtui.providers.offline import archive
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.script import Script
from etcdtui.providers.ssh.connection.commands import batch, shell
from etcdtui.providers.ssh.host.join import installer

_ITEMS = (
    installer.account("etcd:etcd"),
    installer.directory("/etc/it's here", 0o750, "root:etcd"),
    installer.data_directory("/var/lib/etcd", "etcd"),
    installer.binary("/home/op/etcd", "/usr/local/bin/etcd"),
    installer.file("/etc/etcd.yaml", 0o640, "root:etcd"),
    *installer.enable("etcd.service"),
)
_NODE = NewNode("etcd-1", "http://etcd-1:2380", "http://etcd-1:2379", member_id=1)

GENERATED: dict[str, Script] = {
    "etcdtui.providers.ssh.connection.commands.shell.repeated": shell.repeated("echo"),
    "etcdtui.providers.ssh.connection.commands.batch._join": batch._SECTIONS,
    "etcdtui.providers.offline.archive.archiving": archive.archiving(),
    "etcdtui.providers.offline.archive.unarchiving": archive.unarchiving(),
    "etcdtui.providers.offline.archive.moving_in": archive.moving_in(),
    "etcdtui.providers.ssh.host.join.installer._installing": installer.Installer(_ITEMS, root=True).argv[2],
    "etcdtui.providers.kube.statefulset.bitnami.join_command._joining": _joining(
        _NODE, "a=http://a:2380", ["--debug"], has_command=False
    ),
}
