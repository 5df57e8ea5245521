#!/bin/sh
. /opt/bitnami/scripts/etcd-env.sh
exec etcdctl $LOGIN endpoint health
