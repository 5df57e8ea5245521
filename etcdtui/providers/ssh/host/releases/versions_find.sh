program=$(command -v -- "$1") || { echo "there is no $1" >&2; exit 1; }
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
    for each in "${binary%/*}/$2"/*/etcd; do
        found=$(version "$each") && [ "$each" = "${binary%/*}/$2/v$found/etcd" ] &&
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
