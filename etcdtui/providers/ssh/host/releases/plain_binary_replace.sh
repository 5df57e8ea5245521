# Replaces an etcd binary and the etcdctl and etcdutl next to it, and keeps the current ones.
# Inputs: the binary, the directory of the new version, and the directory that keeps the current one.
# Output: none.

set -e
binary=${1:?} new=${2:?} old=${3:?} bin=${1%/*}
ours "$bin" && ours "$new" || { echo "other accounts than root can write to $bin" >&2; exit 1; }
trap 'rm -rf "${bin:?}"/.etcd*.etcdtui' EXIT
rm -rf "${bin:?}"/.etcd*.etcdtui
place() { if [ "$1" = etcd ]; then file=$binary; else file=$bin/$1; fi; }
names=
for name in etcdctl etcdutl; do
    # Wrapper scripts, symlinks and the files of a package stay as they are.
    [ ! -L "$bin/$name" ] && [ "$(head -c 2 -- "$bin/$name" 2>/dev/null)" != '#!' ] &&
        [ -z "$(package_of "$bin/$name")" ] && names="$names $name"
done
names="$names etcd"
current=$(sha256sum < "$binary")
if [ ! -f "$old/etcd" ] || [ "$current" != "$(sha256sum < "$old/etcd")" ]; then
    part=$bin/.etcd-old.etcdtui
    mkdir "$part"
    for name in $names; do
        place "$name"
        if [ -e "$file" ]; then cp -p -- "$file" "$part/$name"
        else : > "$part/no-$name"; fi
    done
    sync "$part"/*
    rm -rf -- "$old"
    mv -- "$part" "$old"
fi
for name in $names; do
    [ -f "$new/$name" ] || continue
    place "$name"
    [ -e "$file" ] || file=$binary
    # The first copy carries over the owner, mode, ACL and SELinux label.
    cp -a -- "$file" "$bin/.$name.etcdtui"
    cat -- "$new/$name" > "$bin/.$name.etcdtui"
    sync "$bin/.$name.etcdtui"
done
for name in $names; do
    place "$name"
    if [ -f "$new/$name" ]; then mv -f -- "$bin/.$name.etcdtui" "$file"
    elif [ -e "$new/no-$name" ] && [ -f "$old/$name" ]; then rm -f -- "$bin/$name"; fi
done
sync "$bin"
