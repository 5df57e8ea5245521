# Like Bitnami's image of 2025: the pod probes its peers, and deletes data that does not belong to their cluster.
. /opt/bitnami/scripts/etcd-env.sh
REJECTED='ID mismatch|permanently removed|"level":"fatal"'

join() {
	if id=$(own_id); then cluster member remove "$id" || return; fi
	until cluster member add "$ETCD_NAME" --peer-urls="$OWN_URL" | save_join_settings; do sleep 3; done
}
is_rejected() {
	etcd >/tmp/trial.log 2>&1 &
	until grep -qsE "$REJECTED|established TCP streaming" /tmp/trial.log; do sleep 0.2; done
	kill $!
	wait
	grep -qE "$REJECTED" /tmp/trial.log
}

prepare() {
	has_peers || return 0
	if ! has_data; then
		if cluster endpoint status --cluster --command-timeout=2s; then join; fi
	elif ! are_peers_healthy; then
		recover_from_disaster
	elif is_rejected; then
		rm -rf "$ETCD_DATA_DIR"
		join
	fi
}
