# Prints a unit's journal.
# Inputs: the unit, the output format, then options for journalctl.
# Output: the entries in that format. If etcd writes to the journal directly, a line with the time zone and
#   then JSON.

unit=$1 format=$2; shift 2
set -- --no-pager -q -u "$unit" "$@"
[ -n "$(journalctl --no-pager -q -u "$unit" -n 1 -o cat PACKAGE=etcdmain 2>/dev/null)" ] ||
    exec journalctl "$@" -o "$format"
# systemd before version 236 prints all fields.
if journalctl --help | grep -q -e --output-fields; then set -- "$@" --output-fields=MESSAGE,PRIORITY,PACKAGE; fi
date '+journal as JSON, zone %z'
exec journalctl "$@" --all -o json
