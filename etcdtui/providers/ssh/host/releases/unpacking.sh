# Unpacks a release of etcd, and checks its version. A damaged directory in its place is renamed.
# Inputs: $record from files_note.sh; the tarball, the directory of the release, and its version.
# Output: none. It fails with the reason.

set -e
tarball=$1 target=${2:?} wanted=$3
no() { echo "$*" >&2; exit 1; }
folders "$(dirname "$target")"
[ "$me" != 0 ] || ours "$(dirname "$target")" || no "other accounts than root can write beside it"
whole=$target.part.$$
mkdir -p "$whole"
trap 'rm -rf "$whole"' EXIT
# GNU's tar detects the compression, and runs gzip. That of BusyBox may have to be told.
unpack() { tar "$@" -xof "$tarball" -C "$whole"; }
unpack || unpack -z || unpack -J || unpack -j || no "not a tarball, or incomplete"
# A repacked tarball may have etcd in another directory, or at the top level.
part=$(find "$whole" -type f -name etcd -exec dirname {} \;)
[ -n "$part" ] && [ -x "$part/etcd" ] || no "there is no etcd in it, or several"
found=$(version "$part/etcd")
[ -n "$found" ] || no "the etcd in it cannot be run on this machine ($(uname -m))"
[ "$found" = "$wanted" ] || no "the etcd in it is $found, and the plan says $wanted"
chmod 755 "$part"
# Members on one machine share the release, so they install it one at a time if flock exists.
exec 9<"$(dirname "$target")"
timeout 60 flock 9 2>/dev/null || :
if trusted "$target/etcd" && [ "$(version "$target/etcd")" = "$wanted" ]; then exit 0; fi
if [ -e "$target" ]; then now=$(date +%s); mv -T "$target" "$target.damaged.$now"; fi
mv -T "$part" "$target"
