"""Saves what is readable in a damaged data directory as a new database. Needs no etcd binary."""
