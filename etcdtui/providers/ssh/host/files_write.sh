# Creates or replaces a file, and notes that in the install record.
# Inputs: $record from files_note.sh; the path, the size in bytes, the mode, the owner, and the suffix of a
#   backup. The last two may be empty. The content is on stdin.
# Output: "same" or "written".

set -e
path=$1 size=$2 mode=$3 owner=$4 backup=$5
file=$(real "$path"); part=$file.etcdtui-part
# Another account could point its own symlink at any file, and so become the owner of that file.
if [ -n "$owner" ] && [ -L "$path" ]; then
    case $(stat -c %u -- "$path") in
    0 | "$(id -u)" | "$(stat -c %u -- "$file" 2>/dev/null)") ;;
    *) fail "it is another account's symlink to $file: remove it, or run chown -h root on it";;
    esac
fi
folders "$(dirname "$path")"
[ -e "$file" ] || note file "$path"
trap 'rm -f -- "$part"' EXIT
stage "$file" "$size" "$mode" "$owner"
if [ -e "$file" ] && cmp -s "$file" "$part"; then echo same; exit 0; fi
if [ -e "$file" ] && [ -n "$backup" ]; then
    [ -e "$file.$backup" ] || back_up "$file" "$file.$backup"
elif [ -n "$record" ] && [ -e "$file" ] && ! noted file "$path" && ! noted was "$path"; then
    back_up "$file" "$file.before"
    note was "$path"
fi
commit "$part" "$file"
echo written
