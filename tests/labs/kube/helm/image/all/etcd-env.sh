# Shared by the test images. They imitate the behavior of Bitnami's scripts, and prove nothing about their text.
[ -z "$ETCD_ROOT_PASSWORD_FILE" ] || ETCD_ROOT_PASSWORD=$(cat "$ETCD_ROOT_PASSWORD_FILE")
OWN_URL=$ETCD_INITIAL_ADVERTISE_PEER_URLS
JOIN_FILE=$ETCD_DATA_DIR/new_member_envs
LOGIN=${ETCD_ROOT_PASSWORD:+--user=root:$ETCD_ROOT_PASSWORD}

peer_urls() { echo "$ETCD_INITIAL_CLUSTER" | sed 's/[^,=]*=//g'; }
endpoints() { peer_urls | sed 's/:2380/:2379/g'; }
cluster() { etcdctl $LOGIN --endpoints="$(endpoints)" "$@"; }
own_id() { cluster member list | grep -F "$OWN_URL" | cut -d, -f1; }
has_peers() { peer_urls | grep -q ,; }
has_data() { [ -n "$(ls "$ETCD_DATA_DIR" 2>/dev/null)" ]; }
is_founder() { [ "$ETCD_INITIAL_CLUSTER_STATE" = new ] && peer_urls | grep -qF "$OWN_URL"; }
are_peers_healthy() {
	healthy=$(cluster endpoint health --command-timeout=2s 2>&1 | grep -c 'is healthy')
	[ $((2 * healthy)) -ge "$(peer_urls | tr , '\n' | wc -l)" ]
}
save_join_settings() { mkdir -p "$ETCD_DATA_DIR" && sed -n 's/^ETCD_/export &/p' >"$JOIN_FILE"; }
# There are no snapshots here, so the pod only loses its data.
recover_from_disaster() { [ "$ETCD_DISASTER_RECOVERY" != yes ] || { rm -rf "$ETCD_DATA_DIR"; exit 1; }; }
enable_auth() {
	[ -n "$LOGIN" ] && [ "$ETCD_NAME" = "$MY_STS_NAME-0" ] || return 0
	until etcdctl $LOGIN auth status | grep -q true; do
		etcdctl user add "root:$ETCD_ROOT_PASSWORD"
		etcdctl auth enable || sleep 1
	done
}
