# Writes the record of unfinished operations to the first path that takes it.
# Inputs: the text, then the paths. An empty text deletes all of them.
# Output: none. It fails if no path takes it.

text=$1; shift; umask 022; set -C
[ -n "$text" ] || exec rm -f -- "$@"
for file; do
    [ ! -L "$file" ] || rm -f -- "$file"
    rm -f -- "$file.part" && [ ! -d "$file" ] && printf '%s\n' "$text" >"$file.part" || continue
    sync -- "$file.part" 2>/dev/null
    mv -f -- "$file.part" "$file" || continue
    sync -- "${file%/*}/" 2>/dev/null
    exit 0
done
exit 1
