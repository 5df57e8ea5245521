# Has the value names and the behavior that we observed in Bitnami's chart. It proves nothing about that chart's other options.
apiVersion: v2
name: etcd
version: 0.1.0
