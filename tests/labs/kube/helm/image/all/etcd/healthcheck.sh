#!/bin/sh
. /opt/bitnami/scripts/etcd-env.sh
exec etcdctl $LOGIN endpoint health --dial-timeout=8s --command-timeout=8s
