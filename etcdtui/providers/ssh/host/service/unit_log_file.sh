# Arguments: the file, the number of lines, a separator, and the command that prints the journal.
# Prints the end of the file, and then the entries that the journal has got since its last write.
file=$1 lines=$2 separator=$3; shift 3
if [ -f "$file" ]; then
    written=$(date -r "$file" +%s.%6N)
    # BusyBox may not know %N.
    case ${written#*.} in '' | *[!0-9]*) written=${written%%.*} ;; esac
    set -- "$@" --since "@$written"
    [ -r "$file" ] || { echo "$file cannot be read" >&2; exit 1; }
    # awk completes a last line that has no line end.
    tail -n "$lines" -- "$file" | awk 1
fi
"$@" | awk -v separator="$separator" 'NR == 1 { print separator } 1'
