#!/bin/sh
if [ "$1" = /opt/bitnami/scripts/etcd/run.sh ]; then
	(set -o pipefail; . /opt/bitnami/scripts/libetcd.sh; prepare) || exit
fi
exec "$@"
