"""A seeded fault injector for real etcd clusters. Run ``python -m tests.faults --help``.

It must stay independent of the diagnosis rules, so it imports nothing from etcdtui.
"""
