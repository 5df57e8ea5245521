# Functions that record what a bootstrap creates, so that it can be undone.
# Inputs: the install record, or nothing to record nothing; it is shifted away. note WORD...; noted WORD...;
#   folders DIRECTORY, which creates it with its parents.
# Output: the status of noted. Sets $record.

record=$1; shift
noted() { [ -n "$record" ] && grep -qxF -- "$*" "$record" 2>/dev/null; }
note() {
    [ -n "$record" ] || return 0
    made=''; at=$(dirname "$record")
    while [ ! -d "$at" ]; do made="dir $at
$made"; at=$(dirname "$at"); done
    mkdir -p "$(dirname "$record")"
    [ -z "$made" ] || printf '%s' "$made" >> "$record"
    noted "$*" && return 0
    printf '%s\n' "$*" >> "$record"
    sync "$record" 2>/dev/null || sync
}
folders() {
    [ ! -d "$1" ] || return 0
    folders "$(dirname "$1")"
    note dir "$1"
    mkdir -p "$1"
}
