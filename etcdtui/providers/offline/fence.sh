# Functions that keep an etcd without data from starting: a file named `member`, which says how to go back.
# Inputs: fence DATA_DIR ARCHIVE OPERATOR; $fence_title; $ETCDTUI_WAL_DIR, if the WAL has a directory of its
#   own.
# Output: none. fence leaves an existing `member` alone, and fails if it cannot create the file.

quoted() {
    printf "'"
    while [ "${1#*\'}" != "$1" ]; do
        printf '%s' "${1%%\'*}'\\''"
        set -- "${1#*\'}"
    done
    printf "%s'" "$1"
}
explain_fence() {
    local data="$1" archive="$2" operator="$3"
    printf '%s\n' "${fence_title:?}" '' \
        "It was put here by $operator at $(date -u '+%Y-%m-%d %H:%M UTC'), during a restore or repair." \
        'This node has no data now. Without the fence, it could start an empty cluster.' ''
    if [ -d "$archive/member" ]; then
        printf '%s\n' "Its data is in $archive/member. Nothing was deleted." '' \
            'To go back by hand, first make sure that no other node has the data of a newer cluster.' \
            'Then do this on each fenced node, and start etcd:' ''
        [ -z "${ETCDTUI_WAL_DIR:-}" ] || [ ! -d "$archive/member/wal" ] || printf '%s\n' \
            "    mv $(quoted "$archive/member/wal/")* $(quoted "$ETCDTUI_WAL_DIR/")" \
            "    rmdir $(quoted "$archive/member/wal")"
        printf '%s\n' "    rm $(quoted "$data/member")" "    mv $(quoted "$archive/member") $(quoted "$data/")"
        # Bitnami's image has this file, which is archived next.
        [ ! -f "$data/member_id" ] || printf '%s\n' "    mv $(quoted "$archive/member_id") $(quoted "$data/")"
    else
        echo 'It had no data to archive, so there is nothing to move back.'
    fi
    printf '%s\n' '' 'To join a running cluster instead, add this node as a new member, and delete this file.'
}
fence() {
    [ ! -e "$1/member" ] || return 0
    (set -C; explain_fence "$@" >"$1/member") || [ -f "$1/member" ]
}
