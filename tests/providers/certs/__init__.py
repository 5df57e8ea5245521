"""Tests of etcdtui.providers.certs."""
