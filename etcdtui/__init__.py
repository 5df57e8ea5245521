"""etcdtui, a terminal operations console for etcd clusters."""

__version__ = "0.6.0"
