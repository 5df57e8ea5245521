# Arguments: the directory with an archive's data, and the text.
set -e
[ ! -L "$1" ] && [ -d "$1/member" ] || { echo "$1: not an archive with a member directory" >&2; exit 1; }
cd -P -- "$1"
part=$note.etcdtui-part
made=$(made_at .)

# The directory's mtime orders the archives. BusyBox has only whole seconds.
modified=$(LC_ALL=C stat -c %.9Y . 2>/dev/null) || modified=$(stat -c %Y .)
trap 'rm -f -- "$part"; touch -m -d "@$modified" . 2>/dev/null || touch -d "@${modified%.*}" .' EXIT

rm -f -- "$part"
(umask 022; set -C; printf %s "$2" >"$part")
touch -h -d "@$made" -- "$part"
sync "$part" 2>/dev/null || :
mv -fT -- "$part" "$note"
