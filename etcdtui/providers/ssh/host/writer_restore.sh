# Undoes writer_replace.sh. The files that it had written are kept as FILE.undone-ID.
# Inputs: the ID, then the paths.
# Output: the paths that were restored.

set -e
backup=before-$1 undone=undone-$1; shift
for path; do
    file=$(real "$path")
    exists "$file.$backup" || exists "$file.$backup.absent" || continue
    if [ -e "$file.$backup" ]; then commit "$file.$backup" "$file" "$file.$undone"
    else
        [ ! -e "$file" ] || mv -fT -- "$file" "$file.$undone"
        rm -f -- "$file.$backup.absent"
    fi
    mark_made "$file.$undone" "$file.$undone"
    prune_made "$file"
    echo "$path"
done
