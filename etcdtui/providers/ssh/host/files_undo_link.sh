# Reverts a symlink that a bootstrap has set, unless it points somewhere else by now.
# Inputs: $record from files_undo.sh, the symlink, and the target that was set.
# Output: what it has changed.

link=$1 target=$2
was=$(sed -n "s|^link $link ||p" "$record" | head -n 1)
if [ -n "$was" ]; then
    if [ "$(readlink "$link")" = "$target" ]; then
        if [ "$was" = - ]; then rm -f -- "$link"; echo "removed $link"
        else ln -sfn -- "$was" "$link.$$" && mv -T -- "$link.$$" "$link"; echo "$link points to $was"; fi
    fi
    drop "link $link $was"
fi
finish
