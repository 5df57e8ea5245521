"""The options of the actions that issue certificates."""

from etcdtui.ops.engine.action import Kind, Options, option
from etcdtui.ops.shared.ca_key import CaKeyOption


class DaysOption(Options):
    days = option(
        "Days of validity",
        Kind.INT,
        "default: as before, but at least 365",
        flag_help="make the new certificates valid for N days (default: as long as the old ones, but at "
        "least 365)",
    )


class RenewOptions(Options):
    ca_key = CaKeyOption.ca_key
    from_ = option(
        "Directory with new files",
        Kind.PATH,
        "install certificates from your own CA instead",
        flag_help="install the certificates in this directory, which your own CA has issued, instead of "
        "issuing new ones",
        is_directory=True,
    )
    days = DaysOption.days
    only = option(
        "Only this node",
        Kind.TEXT,
        "default: all",
        flag_help="renew only the certificates of this node (default: all nodes)",
    )


class RotateOptions(DaysOption):
    clients_have_bundle = option(
        "All clients trust the new CA",
        Kind.BOOL,
        "required for round 2",
        flag_help="confirm that all clients trust the new CA; required for round 2",
    )
    clients_have_certs = option(
        "All clients have new certificates",
        Kind.BOOL,
        "required for round 3",
        flag_help="confirm that all clients have certificates from the new CA; required for round 3",
    )
