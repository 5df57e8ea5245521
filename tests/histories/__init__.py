"""Pairs of histories on real etcd, with a ledger of acknowledged writes that judges their comparison."""
