# A function that moves an uploaded binary into place. An existing file is not replaced.
# Inputs: binary UPLOAD PATH UID OWNER. The directory may belong to UID, as well as to root. OWNER may be empty.
# Output: "installed PATH".

binary() (
    upload=$1 part=${2:?}.part folder=${2%/*} also=$3 owner=$4
    trap 'rm -f -- "$upload"' EXIT
    (umask 022; mkdir -p -- "$folder")
    # In /tmp, another account may have made the directory, or a link in its place.
    if [ "$(readlink -f -- "$folder")" != "$folder" ] || ! ours "$folder"; then
        echo "$folder is a link, or other accounts can write to it: install $2 yourself" >&2; exit 1
    fi
    trap 'rm -f -- "$upload" "$part"' EXIT
    rm -f -- "$part"; cp -- "$upload" "$part"; chmod 755 "$part"
    [ -z "$owner" ] || chown -h -- "$owner" "$part"
    sync "$part" 2>/dev/null || sync
    mv -nT -- "$part" "$2"
    echo "installed $2"
)
