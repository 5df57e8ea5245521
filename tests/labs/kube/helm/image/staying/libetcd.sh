# Like Milvus's image: members never leave, and an empty pod joins through the peer port, which etcd 3.6 does not allow.
. /opt/bitnami/scripts/etcd-env.sh
endpoints() { peer_urls; }

prepare() {
	if [ -f /bitnami/etcd/member_removal.log ] && are_peers_healthy && [ -z "$(own_id)" ]; then
		rm -rf "$ETCD_DATA_DIR"
	fi
	if has_data || ! has_peers || is_founder; then return 0; fi
	cluster member list >/dev/null || return
	[ -z "$(own_id)" ] || return 0
	until cluster member add "$ETCD_NAME" --peer-urls="$OWN_URL" | save_join_settings; do sleep 3; done
}
