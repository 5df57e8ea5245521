# Functions that keep, next to a file, the evidence that etcdtui has made it.
# Inputs: $made_list, the name of the list; mark_made FILE FINAL_PATH; is_made PATH; prune_made PATH.
# Output: the status of is_made. The others do not fail.

made_line() { made_as=$(stat -c '%s %Y' -- "$1") && printf '%s %s\n' "$made_as" "${2##*/}"; }
mark_made() (
    list=${2%/*}/$made_list
    [ ! -L "$list" ] && { [ -f "$list" ] || [ ! -e "$list" ]; } || exit 0
    line=$(made_line "$1" "$2" 2>/dev/null) || exit 0
    grep -sqxF -- "$line" "$list" || { printf '%s\n' "$line" >>"$list"; } 2>/dev/null || :
)
is_made() (
    [ -f "${1%/*}/$made_list" ] && line=$(made_line "$1" "$1" 2>/dev/null) || exit 1
    grep -sqxF -- "$line" "${1%/*}/$made_list"
)
prune_made() (
    list=${1%/*}/$made_list
    [ -f "$list" ] && [ -r "$list" ] || exit 0
    while read -r _ _ name; do [ ! -e "${1%/*}/$name" ] || exit 0; done <"$list"
    rm -f -- "$list" || :
)
