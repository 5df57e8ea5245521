#!/bin/sh
. /opt/bitnami/scripts/etcd-env.sh
[ ! -f "$JOIN_FILE" ] || . "$JOIN_FILE"
if ! has_data; then enable_auth >/dev/null 2>&1 & fi
unset ETCD_ROOT_PASSWORD
export ETCD_BCRYPT_COST=4 # every probe logs in
exec etcd "$@"
