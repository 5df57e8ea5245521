# Replaces files after all have arrived. Each old one is kept as FILE.before-ID, and FILE.before-ID.absent
# says that there was none.
# Inputs: the ID, then the paths. For each path, stdin has a line "MODE BYTES :BASE64 end".
# Output: none.

set -e
backup=before-$1; shift
trap 'for path; do if file=$(real "$path"); then rm -f -- "$file.etcdtui-part"; fi; done' EXIT
for path; do
    file=$(real "$path"); owner=
    read -r mode size content end && [ "$end" = end ] || fail "$path: only a part of it arrived"
    mkdir -p -- "${file%/*}/"
    if exists "$file"; then
        [ -e "$file.$backup" ] || [ -e "$file.$backup.absent" ] || back_up "$file" "$file.$backup"
    else
        [ -e "$file.$backup" ] || { : > "$file.$backup.absent"; mark_made "$file.$backup.absent" "$file.$backup.absent"; }
        [ "$(id -u)" != 0 ] || owner=$(stat -c %u:%g -- "$(dirname "$file")")
    fi
    printf %s "${content#:}" | base64 -d | stage "$file" "$size" "$mode" "$owner"
done
for path; do
    file=$(real "$path")
    [ ! -e "$file.etcdtui-part" ] || commit "$file.etcdtui-part" "$file" # two paths can lead to one file
done
