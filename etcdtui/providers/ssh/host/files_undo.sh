# Functions that undo the lines of an install record. Without a record, the script says so and ends.
# Inputs: the install record, which is shifted away. noted WORD...; drop WORD...; aside DIRECTORY; finish,
#   which deletes the record and its empty directories if no other lines are left.
# Output: aside prints the new name, and sets $to to it.

set -e
record=$1; shift
[ -e "$record" ] || { echo "no unfinished bootstrap is recorded"; exit 0; }
noted() { grep -qxF -- "$*" "$record" 2>/dev/null; }
drop() {
    grep -vxF -- "$*" "$record" > "$record.part" || [ $? = 1 ]
    mv -f "$record.part" "$record"
}
finish() {
    ! grep -qv '^dir ' "$record" || return 0
    made=$(sed -n 's/^dir //p' "$record" | tac)
    rm -f -- "$record"
    for folder in $made; do rmdir -- "$folder" 2>/dev/null || :; done
}
aside() {
    to=${1:?}.undone.$(date -u +%Y%m%dT%H%M%SZ)
    mv -T -- "$1" "$to"
    echo "data moved to $to"
}
