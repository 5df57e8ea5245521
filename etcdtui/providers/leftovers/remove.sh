# Deletes leftovers of one kind. Of a fence, it deletes only a file that is one.
# Inputs: 1 if etcd's processes cannot be seen from here, the kind, then the paths.
# Output: none. It fails at the first path that is or may be in use.

set -e
is_hidden=$1 kind=$2; shift 2
[ "$kind" = fence ] || scan_processes "$@"
is_outdated=''
for path; do
    # In the root directory, a leftover has a suffix, as in /etcd.shelf-ID.
    case $path in /[!/]*/?* | /[!/.]*.?*) ;; *) echo "not the path of a leftover: $path" >&2; exit 1;; esac
    if [ "$kind" = fence ]; then
        unfence "${path%/*}"
        continue
    fi
    exists "$path" || continue

    [ -z "$is_outdated" ] || scan_processes "$@"
    use=$(use_of "$path")
    [ -z "$use" ] || { echo "$path is needed now: $use" >&2; exit 1; }
    # Deleting a directory takes time.
    if [ -d "$path" ]; then is_outdated=1; else is_outdated=''; fi

    if [ "$kind" = archive ]; then
        # A half-deleted archive must not look like a whole one.
        mv -- "$path" "$path.etcdtui-part"
        path=$path.etcdtui-part
    fi
    rm -rf -- "$path"
    prune_made "$path"
done
