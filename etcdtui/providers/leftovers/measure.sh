# Describes leftovers, so that `cleanup` can decide which may go.
# Inputs: 1 if etcd's processes cannot be seen from here, the use to report instead of checking it, then the
#   paths.
# Output: for each path, seven fields that end with a NUL: kilobytes, seconds since it was made, why it is in
#   use, the evidence that it is ours, where it has data, the note of that data, and a line for each of its
#   files.

is_hidden=$1 unchecked=$2; shift 2
describe() { # DIRECTORY DEPTH: the depth is a dot for each level
    for file in "$1"/* "$1"/.[!.]*; do
        if [ -d "$file" ]; then
            [ "$2" != .... ] && ls -- "$file" >/dev/null && (describe "$file" "$2.") || return 1
        elif ! is_absent "$file"; then
            LC_ALL=C TZ=UTC0 stat -L -c '%n %s %y' -- "$file" || return 1
        fi
    done
}
evidence_of() {
    ! is_made "$1" || echo listed
    case $1 in */member) ! is_fenced "${1%/*}" || echo fence;; esac
    [ ! -f "$1" ] || [ ! -f "${1%.*}" ] || ! cmp -s -- "$1" "${1%.*}" 2>/dev/null || echo copy
    [ -d "$1" ] || return 0
    name=${1##*/}
    # The archive of a node without data has only its start settings, or its log.
    for file in "$1"/member/snap "$1"/member/wal "$1"/*/member/snap "$1"/*/member/wal "$1"/snap/db "$1"/*.wal \
        "$1"/node.json "$1"/as-it-started "$1/${name%%-*}.log" "$1/${name%%-*}.run.json"; do
        [ ! -e "$file" ] || echo member
    done
    [ ! -f "$1/etcd" ] || echo binary
    [ ! -f "$1/$made_list" ] || echo work
}
[ -n "$unchecked" ] || scan_processes "$@"
now=$(date +%s)
for path; do
    size=$(du -sk -- "$path" 2>/dev/null) || size=''
    made=$(made_at "$path" 2>/dev/null) && age=$((now - made)) || age=''
    use=''
    case $path in */member | *.lock | */"$made_list") ;; *) use=${unchecked:-$(use_of "$path")};; esac
    data=''
    if [ -d "$path" ]; then
        # Any directory inside counts as data, and so does anything that cannot be listed.
        ls -- "$path" >/dev/null 2>&1 || data=$path
        for inner in "$path"/*/ "$path"/*.db; do is_absent "$inner" || data=$path; done
        for inner in "$path"/* "$path"; do [ ! -d "$inner/member" ] || data=$inner; done
    fi
    printf '%s\0' "${size%%[!0-9]*}" "$age" "$use" "$(evidence_of "$path")" "$data"

    files=''
    if [ -n "$data" ]; then
        ! has_note "$data" || head -c "$note_bytes" -- "$data/$note" 2>/dev/null | tr -d '\000'
        files=$(describe "$data/member" '' 2>/dev/null) || files=''
    fi
    printf '\0%s\0' "$files"
done
