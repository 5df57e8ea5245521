"""etcdtui, a terminal operations console for etcd clusters."""

__version__ = "0.7.0.dev"
