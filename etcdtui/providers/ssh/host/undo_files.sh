# Deletes the files that a bootstrap has created, and restores those that it has replaced.
# Inputs: $record from files_undo.sh; the unit file, whose service is stopped if the bootstrap has created it,
#   or nothing; then the files.
# Output: a line for each file that it has changed.

unit=$1; shift
if [ -n "$unit" ] && noted "file $unit" && [ -e "$unit" ]; then
    systemctl disable --quiet "$(basename "$unit")" || :
    systemctl stop "$(basename "$unit")" || :
fi
for file in "$@"; do
    target=$(real "$file")
    if noted "file $file"; then
        [ ! -e "$file" ] || { rm -f -- "$target"; echo "removed $file"; }
        drop "file $file"
    fi
    if noted "was $file"; then
        [ ! -e "$target.before" ] || { commit "$target.before" "$target"; echo "$file is as it was"; }
        drop "was $file"
    fi
done
[ -z "$unit" ] || systemctl daemon-reload
finish
