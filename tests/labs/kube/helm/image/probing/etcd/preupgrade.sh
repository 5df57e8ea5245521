#!/bin/sh
# Remove the members that the new values do not list.
set -e -o pipefail
. /opt/bitnami/scripts/etcd-env.sh
cluster member list | while IFS=', ' read -r id _ _ url _; do
	peer_urls | grep -qF "$url" || cluster member remove "$id"
done
