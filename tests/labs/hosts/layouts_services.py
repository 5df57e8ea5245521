"""Layouts that run etcd directly on the host: under systemd units, under supervisors, or manually."""

from dataclasses import replace

from tests.labs.hosts import clusters
from tests.labs.hosts.layouts import Layout

UNIT = Layout(
    name="unit",
    shown="etcd.service active",
    files={"/etc/systemd/system/etcd.service": clusters.UNIT.format(flags="FLAGS")},
    start="systemctl enable -q etcd; systemctl start --no-block etcd",
    end="systemctl disable -q --now etcd; rm -f /etc/systemd/system/etcd.service*",
    data="/srv/kv",
)

TEMPLATE = Layout(
    name="template",
    shown="etcd@kv.service active",
    unit="etcd@kv",
    files={
        "/etc/systemd/system/etcd@.service": """\
[Unit]
Description=etcd %i
[Service]
Type=notify
User=etcd
Group=etcd
ExecStart=/opt/etcd/etcd --config-file=/etc/etcd/%i.yml
Restart=on-failure
[Install]
WantedBy=multi-user.target
""",
        "/etc/etcd/kv.yml": "SETTINGS\n",
        "/etc/etcd/events.yml": """\
name: events
data-dir: /var/lib/etcd/events
listen-client-urls: http://127.0.0.1:12379
advertise-client-urls: http://127.0.0.1:12379
listen-peer-urls: http://127.0.0.1:12380
initial-advertise-peer-urls: http://127.0.0.1:12380
initial-cluster: events=http://127.0.0.1:12380
""",
    },
    start="""
chown -R etcd /var/lib/etcd
systemctl enable -q etcd@events etcd@kv; systemctl start etcd@events; systemctl start --no-block etcd@kv
""",
    end="systemctl disable -q --now etcd@events etcd@kv; rm -rf /etc/etcd /etc/systemd/system/etcd@.service",
    data="/var/lib/etcd/kv",
)
"""Two clusters on one host. The `events` cluster is not part of the profile."""

RHEL = Layout(
    name="rhel",
    shown="etcd.service active",
    files={
        # etcd.service of RHEL 8, Fedora and CentOS Stream.
        "/etc/systemd/system/etcd.service": """\
[Unit]
Description=Etcd Server
After=network.target
After=network-online.target
Wants=network-online.target

[Service]
Type=notify
WorkingDirectory=/var/lib/etcd/
EnvironmentFile=-/etc/etcd/etcd.conf
User=etcd
# set GOMAXPROCS to number of processors
ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /opt/etcd/etcd"
Restart=on-failure
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
""",
        "/etc/etcd/etcd.conf": "#[Member]\n#ETCD_CORS=\"\"\nVARIABLES\n",
    },
    start="""
chown -R etcd /var/lib/etcd
systemctl enable -q etcd; systemctl start --no-block etcd
""",
    end="systemctl stop etcd; rm -rf /etc/etcd",
    data="/var/lib/etcd/default.etcd",
)  # fmt: skip
"""Unlike the real package, this starts etcd through a symlink to the release."""

PACKAGED = replace(
    RHEL,
    name="packaged",
    files={path: text.replace("/opt/etcd/etcd", "/usr/bin/etcd") for path, text in RHEL.files.items()},
    refused={"upgrade": "belongs to the package etcd-server"},
)

SUPERVISORD = Layout(
    name="supervisord",
    packages=("supervisor",),
    files={
        "/etc/supervisor/conf.d/etcd.conf": "[program:etcd]\ncommand=/opt/etcd/etcd FLAGS\n",
        "/etc/supervisor/conf.d/web.conf": "[program:web]\ncommand=/bin/sleep 7001\n",
    },
    start="systemctl start supervisor",
    end="systemctl stop supervisor; rm -rf /etc/supervisor/conf.d/*.conf",
    data="/srv/kv",
    shown="supervisord program etcd:etcd",
    refused={"replace": "its [program] section", "remove": "its [program] section"},
)

RUNIT = Layout(
    name="runit",
    packages=("runit",),
    files={
        "/etc/sv/etcd/run": "#!/bin/sh\nexec 2>&1\nexec chpst -o 65536 /opt/etcd/etcd FLAGS\n",
        "/etc/sv/web/run": "#!/bin/sh\nexec sleep 7002\n",
        # As shipped by the runit-run package.
        "/etc/systemd/system/runit.service": """\
[Unit]
Description=Runit service supervision
Documentation=man:runsvdir(8)
[Service]
ExecStart=/usr/bin/runsvdir -P /etc/service
KillMode=process
""",
    },
    start="""
cd /etc/runit/runsvdir; rm -rf default; mkdir default; ln -sfn default current; chmod +x /etc/sv/*/run
ln -sfn /etc/sv/etcd /etc/sv/web default; systemctl start runit
""",
    end="""
sv force-stop /etc/sv/etcd /etc/sv/web; systemctl stop runit; pkill runsv
rm -rf /etc/runit/runsvdir/default /etc/sv/etcd /etc/sv/web /etc/systemd/system/runit.service
""",
    data="/srv/kv",
    shown="runit service /etc/sv/etcd",
    refused={"replace": "its `run` script", "remove": "its `run` script"},
)  # fmt: skip

HAND = Layout(
    name="hand",
    files={"/home/op/etcd.env": "VARIABLES\n"},
    start="""
chown op /home/op/etcd.env; cd /home/op
runuser -u op -- sh -c 'set -a; . ./etcd.env; setsid nohup /opt/etcd/etcd >etcd.log 2>&1 </dev/null &'
""",
    end="rm -rf /home/op/etcd*",
    data="etcd-data",
    shown="started manually",
    returns=False,
)  # fmt: skip
"""Configured only through environment variables, with a relative data directory."""
