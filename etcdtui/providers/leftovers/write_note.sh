# Replaces the note of an archive, and keeps the archive's age and its place in the order.
# Inputs: the directory with the archive's data, and the text. $note is the name of the file.
# Output: none.

set -e
data=$1 text=$2
[ ! -L "$data" ] && [ -d "$data/member" ] ||
    { echo "$data: not an archive with a member directory" >&2; exit 1; }
cd -P -- "$data"
part=$note.etcdtui-part
made=$(made_at .)

# The directory's mtime orders the archives. BusyBox has only whole seconds.
modified=$(LC_ALL=C stat -c %.9Y . 2>/dev/null) || modified=$(stat -c %Y .)
trap 'rm -f -- "$part"; touch -m -d "@$modified" . 2>/dev/null || touch -d "@${modified%.*}" .' EXIT

rm -f -- "$part"
(umask 022; set -C; printf %s "$text" >"$part")
touch -h -d "@$made" -- "$part"
sync "$part" 2>/dev/null || :
mv -fT -- "$part" "$note"
