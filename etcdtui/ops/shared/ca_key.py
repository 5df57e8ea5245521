"""The option of the actions that may sign a certificate."""

from etcdtui.ops.engine.action import Kind, Options, option


def ca_key_option(**details: object) -> str:
    return option(
        "CA key",
        Kind.PATH,
        "default: search next to the certificates",
        flag_help="sign new certificates with this CA key (default: search next to the certificates)",
        **details,
    )


class CaKeyOption(Options):
    ca_key = ca_key_option()
