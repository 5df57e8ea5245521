# Prints the log of a unit that writes to a file and to the journal.
# Inputs: the file, the number of lines, a separator, the unit, then the command that prints its last entries.
# Output: the end of the file. Then the separator and the entries that the journal has got since the file's
#   last write, if there are any.

file=$1 lines=$2 separator=$3 unit=$4; shift 4
has_fewer_entries_since() {
    journalctl --no-pager -q -u "$unit" --since "$1" -o json 2>/dev/null |
        awk -v limit="$lines" 'NR >= limit { exit } END { exit (NR >= limit) }'
}
if [ -f "$file" ]; then
    written=$(date -r "$file" +%s.%6N)
    # BusyBox may not know %N.
    case ${written#*.} in '' | *[!0-9]*) written=${written%%.*} ;; esac
    # Before systemd 254, -n with --since selects the first entries, so it must not cut any off. The higher
    # limit leaves room for new entries. With more entries, the last ones are late enough without --since.
    if has_fewer_entries_since "@$written"; then set -- "$@" --since "@$written" -n $((lines * 2)); fi
    [ -r "$file" ] || { echo "$file cannot be read" >&2; exit 1; }
    # awk completes a last line that has no line end.
    tail -n "$lines" -- "$file" | awk 1
fi
"$@" | awk -v separator="$separator" 'NR == 1 { print separator } 1'
