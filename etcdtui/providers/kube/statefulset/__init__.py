"""Operations on a single StatefulSet that runs etcd."""
