# Like Bitnami's image of 2022: the member leaves when its pod terminates, and joins again without its data.
. /opt/bitnami/scripts/etcd-env.sh
ID_FILE=$ETCD_DATA_DIR/member_id
REMOVAL_LOG=/bitnami/etcd/member_removal.log

join() { cluster member add "$ETCD_NAME" --peer-urls="$OWN_URL" | save_join_settings; }
save_id() {
	until id=$(etcdctl $LOGIN member list | grep -F "$OWN_URL"); do sleep 1; done
	echo "${id%%,*}" >"$ID_FILE"
}

prepare() {
	if ! has_data; then
		! has_peers || is_founder || join || return
	elif ! has_peers; then
		return 0
	elif ! are_peers_healthy; then
		recover_from_disaster
		return
	elif grep -qs removed "$REMOVAL_LOG" || { [ ! -d "$ETCD_DATA_DIR/member/snap" ] && [ ! -f "$ID_FILE" ]; }; then
		rm -rf "$ETCD_DATA_DIR" "$REMOVAL_LOG"
		join || return
	else
		rm -f "$REMOVAL_LOG"
		[ ! -f "$ID_FILE" ] || cluster member update "$(cat "$ID_FILE")" --peer-urls="$OWN_URL"
		return
	fi
	save_id 2>/dev/null &
}
