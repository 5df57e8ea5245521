# Finds out how etcd is installed, and which other versions are next to it.
# Inputs: etcd's binary, and the name of the directory that keeps the versions of a plain binary.
# Output: lines "current VERSION PATH", "package TOOL NAME", "binary PATH", "exposed", "link PATH" and
#   "release VERSION PATH".

given=$1 versions=$2
program=$(command -v -- "$given") || { echo "there is no $given" >&2; exit 1; }
is_etcd "$program" || { echo "$program is not etcd, and is not run to find out more" >&2; exit 1; }
link=$(link_to "$program") ending=
[ "$link" != "$program" ] || ending=/etcd
echo "current $(version "$program") $program"
binary=$(readlink -f -- "$program")
package=$(package_of "${link:-$binary}")
[ -z "$package" ] || { echo "package $package"; exit 0; }
if [ -z "$link" ]; then
    echo "binary $binary"
    ours "${binary%/*}" || { echo exposed; exit 0; }
    for each in "${binary%/*}/$versions"/*/etcd; do
        found=$(version "$each") && [ "$each" = "${binary%/*}/$versions/v$found/etcd" ] &&
            echo "release $found ${each%/*}"
    done
    exit 0
fi
echo "link $link"
real=$(dirname "$(readlink -f "$program")") owner=$(stat -Lc %u -- "$program")
# Other accounts may add binaries here. Accept only trusted ones, or those of the owner of the running one.
for each in "$(dirname "$real")"/*/etcd; do
    folder=$(dirname "$each")
    [ -x "$each" ] && [ ! -L "$folder" ] || continue
    trusted "$each" || [ "$(stat -c %u -- "$folder" "$each" | sort -u)" = "$owner" ] || continue
    echo "release $(version "$each") $folder$ending"
done
:
