quoted() {
    printf "'"
    while [ "${1#*\'}" != "$1" ]; do
        printf '%s' "${1%%\'*}'\\''"
        set -- "${1#*\'}"
    done
    printf "%s'" "$1"
}
explain_fence() {
    printf '%s\n' "${fence_title:?}" '' \
        "It was put here by $3 at $(date -u '+%Y-%m-%d %H:%M UTC'), during a restore or repair." \
        'This node has no data now. Without the fence, it could start an empty cluster.' ''
    if [ -d "$2/member" ]; then
        printf '%s\n' "Its data is in $2/member. Nothing was deleted." '' \
            'To go back by hand, first make sure that no other node has the data of a newer cluster.' \
            'Then do this on each fenced node, and start etcd:' ''
        [ -z "${ETCDTUI_WAL_DIR:-}" ] || [ ! -d "$2/member/wal" ] || printf '%s\n' \
            "    mv $(quoted "$2/member/wal/")* $(quoted "$ETCDTUI_WAL_DIR/")" "    rmdir $(quoted "$2/member/wal")"
        printf '%s\n' "    rm $(quoted "$1/member")" "    mv $(quoted "$2/member") $(quoted "$1/")"
        # Bitnami's image has this file, which is archived next.
        [ ! -f "$1/member_id" ] || printf '%s\n' "    mv $(quoted "$2/member_id") $(quoted "$1/")"
    else
        echo 'It had no data to archive, so there is nothing to move back.'
    fi
    printf '%s\n' '' 'To join a running cluster instead, add this node as a new member, and delete this file.'
}
fence() {
    [ ! -e "$1/member" ] || return 0
    (set -C; explain_fence "$@" >"$1/member") || [ -f "$1/member" ]
}
