#!/bin/bash
# lab.sh ENGINE RELEASE HOSTS: the first process of the operator's machine, in new namespaces and in an empty directory.
# It prints "ready PID..." with the first process of each host, and ends when its input is closed.
# There is no route out. The engine's packages are an overlay, and each host has its own /run and /var/lib.
set -eu
engine=$1 release=$2 hosts=$3 top=$PWD
export PATH=/usr/sbin:/usr/bin HOME=$top/home NET=192.0.2 TREES='systemd unified devices freezer pids cpu cpuacct' top
mount -t tmpfs -o mode=755 run /run
mount -t tmpfs -o mode=755 lab "$top"
cd "$top"
mkdir -p home/.ssh etc work image/usr/local/bin image/tmp
mount -t overlay usr -o "lowerdir=$engine/root/usr:/usr" /usr
mount -t overlay etc -o "lowerdir=$engine/root/etc:/etc,upperdir=$top/etc,workdir=$top/work" /etc
rm -f /etc/resolv.conf /etc/hosts
echo 'nameserver 127.0.0.1' >/etc/resolv.conf
printf '%s\n' '127.0.0.1 localhost' "$NET.1 h1" "$NET.2 h2" "$NET.3 h3" >/etc/hosts
sed -i "/^sshd:/d; s|^root:.*|root:*:0:0::$HOME:/bin/sh\nsshd:*:990:65534::/run/sshd:/bin/false|" /etc/passwd
grep -q ^docker: /etc/group || echo docker:x:990: >>/etc/group
mkdir -p /etc/containers /etc/docker
echo '{}' >/etc/docker/daemon.json
cat >/etc/containers/containers.conf <<END
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
dns_servers = ["10.89.0.1"] # the resolver of the first network, which knows the containers' names
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
END
ip link set lo up
ip link add lan type bridge
ip addr add $NET.254/24 dev lan
ip link set lan up
for key in home/.ssh/id_ed25519 host_key; do ssh-keygen -q -t ed25519 -N '' -f $key; done
cp home/.ssh/id_ed25519.pub authorized_keys
echo "h?,$NET.* $(cat host_key.pub)" >home/.ssh/known_hosts
printf '%s\n' "HostKey $top/host_key" "AuthorizedKeysFile $top/authorized_keys" 'StrictModes no' 'UsePAM no' \
	'PasswordAuthentication no' 'Subsystem sftp internal-sftp' "SetEnv PATH=$PATH" >sshd_config
cp "$release"/etcd* image/usr/local/bin

# shellcheck disable=SC2317 # it runs in a new shell
boot() {
	hostname "h$1"
	for each in /run /var/lib /var/log /var/cache /var/tmp "$HOME"; do mount -t tmpfs -o mode=755 disk "$each"; done
	umount -l /sys/fs/cgroup # runc would find the covered trees in the mount table
	mount -t sysfs sys /sys
	mount -t tmpfs -o mode=755 cgroup /sys/fs/cgroup
	for each in $TREES; do
		case $each in unified) how=(cgroup2) ;; systemd) how=(cgroup -o "none,name=systemd") ;; *) how=(cgroup -o "$each") ;; esac
		mkdir "/sys/fs/cgroup/$each"
		mount -t "${how[@]}" cgroup "/sys/fs/cgroup/$each"
	done
	touch "$top/h$1.booted"
	until ip link show eth0 >/dev/null 2>&1; do sleep 0.1; done
	ip link set lo up
	ip addr add "$NET.$1/24" dev eth0
	ip link set eth0 up
	mkdir /run/sshd
	/usr/sbin/sshd -f "$top/sshd_config"
	# Without --dns, Docker gives its containers a public resolver.
	dockerd --oom-score-adjust 0 --dns "$NET.$1" --storage-driver overlay2 &
	while :; do sleep 1000; done
}
pids=''
for n in $(seq "$hosts"); do
	(
		for each in $TREES; do
			mkdir -p "/sys/fs/cgroup/$each/${top##*/}/h$n"
			echo 0 >"/sys/fs/cgroup/$each/${top##*/}/h$n/cgroup.procs"
		done
		exec unshare --net --mount --pid --uts --ipc --cgroup --kill-child --mount-proc bash -ec "$(declare -f boot); boot $n"
	) >"h$n.log" 2>&1 </dev/null &
	until [ -e "h$n.booted" ]; do
		kill -0 $! || { cat "h$n.log" >&2; exit 1; }
		sleep 0.1
	done
	pid=$(cat "/proc/$!/task/$!/children")
	ip link add "h$n" type veth peer name eth0 netns "${pid% }"
	ip link set "h$n" master lan up
	pids="$pids $pid"
done
echo "ready $pids"
cat >/dev/null
