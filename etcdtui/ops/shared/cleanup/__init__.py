"""Lists what etcdtui has left on the nodes, and removes it."""
