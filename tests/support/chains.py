"""Lists the commands in a script that changes a host."""

from etcdtui.providers.ssh.connection.commands.chain import _CHAIN


def commands_in(argv):
    """Return the commands of a chain, or else the command itself."""
    if _CHAIN not in argv:
        return [argv]

    commands = []
    rest = list(argv[argv.index(_CHAIN) + 2 :])
    while count := int(rest[0]):
        commands.append(rest[2 : 2 + count])
        rest = rest[2 + count :]
    return [*commands, rest[1:]]
