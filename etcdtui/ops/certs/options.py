"""The options of the actions that issue certificates."""

from __future__ import annotations

from etcdtui.ops.engine.action import Kind, Options, option


def ca_key_option(**details: object) -> str:
    return option("CA key", Kind.PATH, "default: search next to the certificates", **details)


class CaKeyOption(Options):
    ca_key = ca_key_option()


class DaysOption(Options):
    days = option("Days of validity", Kind.INT, "default: as before, but at least 365")


class RenewOptions(Options):
    ca_key = CaKeyOption.ca_key
    from_ = option("Directory with new files", Kind.PATH, "install certificates from your own CA instead")
    days = DaysOption.days
    only = option("Only this node", Kind.TEXT, "default: all")


class RotateOptions(DaysOption):
    clients_have_bundle = option("All clients trust the new CA", Kind.BOOL, "required for round 2")
    clients_have_certs = option("All clients have new certificates", Kind.BOOL, "required for round 3")
