"""Bootstrap of a new etcd cluster in Kubernetes."""
