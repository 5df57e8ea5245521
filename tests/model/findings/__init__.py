"""Tests of judging facts, without etcd."""
