"""etcd as a service of the host: units of its own and of others, supervisors, and a hand."""

from __future__ import annotations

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
"""Two clusters on one host, of which the other is none of ours."""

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
"""With a link to the release, which the package does not have."""

PACKAGED = replace(
    RHEL,
    name="packaged",
    files={path: text.replace("/opt/etcd/etcd", "/usr/bin/etcd") for path, text in RHEL.files.items()},
    refused={"upgrade": "not started through a link"},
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
        # As runit-run has it.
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

K0S = Layout(
    name="k0s",
    files={
        "/usr/local/bin/k0s": """\
#!/bin/sh
# Stands in for k0s: one service that starts etcd and others. It proves nothing of what k0s does with them.
/var/lib/k0s/bin/kube-apiserver 7003 & api=$!
trap 'kill $api $etcd; wait $etcd; exit 0' TERM
while :; do /var/lib/k0s/bin/etcd FLAGS & etcd=$!; wait $etcd; sleep 5; done
""",
        # As `k0s install controller` writes it.
        "/etc/systemd/system/k0scontroller.service": """\
[Unit]
Description=k0s - Zero Friction Kubernetes
Documentation=https://docs.k0sproject.io
ConditionFileIsExecutable=/usr/local/bin/k0s
After=network-online.target
Wants=network-online.target
[Service]
StartLimitInterval=5
StartLimitBurst=10
ExecStart=/usr/local/bin/k0s controller
RestartSec=10
Delegate=yes
KillMode=process
LimitCORE=infinity
TasksMax=infinity
TimeoutStartSec=0
LimitNOFILE=999999
Restart=always
[Install]
WantedBy=multi-user.target
""",
    },
    start="chmod +x /usr/local/bin/k0s; mkdir -p /var/lib/k0s/bin; cp /opt/etcd/etcd /var/lib/k0s/bin; "
          "cp /bin/sleep /var/lib/k0s/bin/kube-apiserver; "
          "systemctl enable -q k0scontroller; systemctl start k0scontroller",
    end="systemctl stop k0scontroller; systemctl disable -q k0scontroller; pkill kube-apiserver; "
        "rm -rf /etc/systemd/system/k0scontroller.service /var/lib/k0s /usr/local/bin/k0s",
    data="/var/lib/k0s/etcd",
    shown="k0scontroller.service active",
    refused={"stop": "k0s stop", "upgrade": "upgrade k0s", "remove": "k0s"},
    settings={
        "listen-client-urls": "http://127.0.0.1:2379", "advertise-client-urls": "http://127.0.0.1:2379",
    },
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
"""Variables alone, and a data directory that is relative to the working directory."""
