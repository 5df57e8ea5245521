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
