# Undoes a bootstrap's use of a data directory. Data is renamed, never deleted.
# Inputs: $record from files_undo.sh, and the data directory.
# Output: what it has removed or moved.

data=${1:?}
if noted "data $data"; then
    if [ -d "$data" ]; then rmdir -- "$data" 2>/dev/null && echo "removed $data" || aside "$data"; fi
    drop "data $data"
    rm -f -- "$data.pid"
elif noted "held $data"; then
    if [ -d "$data" ] && [ -n "$(ls -A "$data" | head -n 1)" ]; then
        aside "$data"
        mkdir -m 700 -- "$data"; own_like "$to" "$data"; label_like "$to" "$data"
    fi
    drop "held $data"
    rm -f -- "$data.pid"
fi
finish
