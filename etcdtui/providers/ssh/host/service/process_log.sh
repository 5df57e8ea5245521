# Prints the log of an etcd without a unit: its file, merged by time with its own entries in the journal.
# Inputs:
#   log, spare_log  the files that it may write, or nothing. The one that was written last is read.
#   uid, pid        its account, and its PID if it runs
#   marks           texts, one on each line. A process whose journal entries have one of them is this member.
#   lines           the number of lines from the end
#   since           instead of `lines`, the time of the first line as "YYYY-MM-DD HH:MM:SS"
#   separator       to follow the log: a line after which journal entries are in the format of journal.sh
# Output: the lines as etcd writes them to a file. Nothing if there is no log.

: "${log?}" "${spare_log?}" "${uid?}" "${pid?}" "${marks?}" "${lines?}" "${since?}" "${separator?}"
if [ -f "$spare_log" ] && { [ ! -f "$log" ] || [ "$spare_log" -nt "$log" ]; }; then log=$spare_log; fi
# Any account can log under this identifier, but not with another's _UID.
source="SYSLOG_IDENTIFIER=etcd _UID=$uid"
boot=$(tr -d - 2>/dev/null < /proc/sys/kernel/random/boot_id)
journal() { journalctl --no-pager -q --all "$@" 2>/dev/null; }

# Prints the matches for journalctl that select the member's last runs. A start logs no mark as a warning.
# shellcheck disable=SC2086
earlier_runs() {
    [ -n "$marks" ] || return 0
    journal -n 20000 -o json $source PRIORITY=2 PRIORITY=3 PRIORITY=5 PRIORITY=6 | grep -F -e "$marks" | awk '
    function field(name,   text) {
        if (!match($0, "[{, ]\"" name "\" ?: ?\"[0-9a-f]+")) return ""
        text = substr($0, RSTART, RLENGTH); sub(/.*"/, "", text)
        return name "=" text
    }
    { run = field("_BOOT_ID") " " field("_PID") }
    run ~ /=.*=/ && !seen[run]++ { print run }' | tail -n 50 | while read -r run; do echo "+ $source $run"; done
}
current='' runs=''
# shellcheck disable=SC2086
if [ -n "$(journal -n 1 -o cat $source)" ]; then
    [ -z "$pid" ] || current="$source _BOOT_ID=$boot _PID=$pid"
    [ -z "$current" ] || [ -n "$(journal -n 1 -o cat $current)" ] || current=''
    runs=$current$(earlier_runs | tr '\n' ' ' | sed 's/^/ /')
    runs=${runs# + }
fi

if [ -z "$runs$since" ]; then
    [ -n "$log" ] || exit 0
    exec tail -n "$lines" ${separator:+-F} -- "$log"
fi

# Both print each line after its local time and a tab. A line without a time has that of the previous one.
# shellcheck disable=SC2086
journal_entries() {
    [ -n "$runs" ] || return 0
    if [ -n "$since" ]; then set -- --since "$since"; else set -- -n "$lines"; fi
    # systemd before version 236 prints all fields.
    ! journalctl --help | grep -q -e --output-fields || set -- "$@" --output-fields=MESSAGE,PRIORITY,PACKAGE
    journal "$@" -o verbose $runs | awk '
    function flush(   count, row, rows) {
        count = split(message, rows, "\n")
        # The JSON lines of zap have their own level and time.
        if (rows[1] !~ /^[{]/) rows[1] = time " " substr("CCCEWNID", priority + 1, 1) " | " package ": " rows[1]
        for (row = 1; row <= count; row++) if (rows[row] != "") print time "\t" rows[row]
        message = ""
    }
    /^[^ ]/ { flush(); time = $2 " " $3; is_message = 0; next }
    /^    [^ ]/ { is_message = 0 }
    /^    PRIORITY=/ { priority = substr($0, 14) }
    /^    PACKAGE=/ { package = substr($0, 13) }
    /^    MESSAGE=/ { message = substr($0, 13); is_message = 1; next }
    is_message { message = message "\n" substr($0, 13) }
    END { flush() }'
}
file_lines() {
    [ -f "$log" ] || return 0
    written=$(date -r "$log" '+%Y-%m-%d %H:%M:%S.%N')
    if [ -n "$since" ]; then cat -- "$log"; else tail -n "$lines" -- "$log"; fi | awk -v written="$written" '
    function flush(limit, undated,   row, time) {
        for (row = 1; row <= count; row++) {
            time = times[row] == "" && row > dated ? undated : times[row]
            if (time > limit) time = limit
            if (time > last) last = time
            print last "\t" rows[row]
        }
        count = dated = 0
    }
    { text = $0; sub(/^(raft|[{]"level":"[a-z]*","ts":")/, "", text); rows[++count] = $0; times[count] = "" }
    match(text, /^[0-9][0-9][0-9][0-9].[0-9][0-9].[0-9][0-9].[0-9][0-9]:[0-9:.]*/) {
        time = substr(text, 1, RLENGTH); gsub("/", "-", time); sub(/T/, " ", time)
        # The raft lines of etcd 3.4 have whole seconds. They must not precede the start of their own run.
        dated = count; times[count] = time ~ /[.]/ ? time : time ".999999"
        if (time ~ /[.]/) flush(time, "")
    }
    # A panic at the end of the file has no time, and belongs to the run that has just logged to the journal.
    END { flush(written, written) }'
}
merged() {
    { journal_entries; file_lines; } | awk -v since="$since" '$0 >= since' |
        if [ -n "$runs" ]; then sort -s -t "$(printf '\t')" -k 1,1; else cat; fi | cut -f 2-
}

[ ! -f "$log" ] || [ -r "$log" ] || { echo "$log cannot be read" >&2; exit 1; }
if [ -n "$since" ]; then merged; else merged | tail -n "$lines"; fi
[ -n "$separator" ] || exit 0

echo "$separator"
date '+journal as JSON, zone %z'
# shellcheck disable=SC2086
[ -z "$current" ] || journal -f -n 0 -o json $current &
[ -z "$log" ] || exec tail -n 0 -F -- "$log"
wait
