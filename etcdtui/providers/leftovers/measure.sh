# Prints for each path: kilobytes, seconds since it was made, whether it is a fence, where it has data, the
# note of that data, and a line for each of its files.
describe() {
    for file in "$1"/* "$1"/.[!.]*; do
        if [ -d "$file" ]; then
            [ "$2" != .... ] && ls -- "$file" >/dev/null && (describe "$file" "$2.") || return 1
        elif ! is_absent "$file"; then
            LC_ALL=C TZ=UTC0 stat -L -c '%n %s %y' -- "$file" || return 1
        fi
    done
}
now=$(date +%s)
for path; do
    size=$(du -sk -- "$path" 2>/dev/null) || size=''
    made=$(made_at "$path" 2>/dev/null) && age=$((now - made)) || age=''
    fence=''
    case $path in */member) ! is_fenced "${path%/*}" || fence=1;; esac
    data=''
    if [ -d "$path" ]; then
        # Any directory inside counts as data, and so does anything that cannot be listed.
        ls -- "$path" >/dev/null 2>&1 || data=$path
        for inner in "$path"/*/ "$path"/*.db; do is_absent "$inner" || data=$path; done
        for inner in "$path"/* "$path"; do [ ! -d "$inner/member" ] || data=$inner; done
    fi
    printf '%s\0' "${size%%[!0-9]*}" "$age" "$fence" "$data"

    files=''
    if [ -n "$data" ]; then
        ! has_note "$data" || head -c "$note_bytes" -- "$data/$note" 2>/dev/null | tr -d '\000'
        files=$({ cd -- "$data" && describe member ''; } 2>/dev/null) || files=''
    fi
    printf '\0%s\0' "$files"
done
