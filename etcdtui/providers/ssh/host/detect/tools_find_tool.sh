# Finds a trusted etcdutl or etcdctl that can restore a snapshot.
# Inputs: etcd's binary, and its image or nothing.
# Output: sets $program (etcd), $tool (empty if none is usable) and $why (the reason for that).

given=$1 image=$2
export ETCDCTL_API=3
program=$(command -v -- "$given" || echo "$given") tool='' why=''
from_image "$image"
real=$(readlink -f -- "$program" || echo "$program")
for each in "$(dirname "$program")/etcdutl" "$(dirname "$real")/etcdutl" "$(dirname "$real")/etcdctl" \
    "$(command -v etcdutl)" "$(command -v etcdctl)"; do
    if [ ! -x "$each" ] || [ ! -f "$each" ]; then continue; fi
    if ! trusted "$each"; then why="other accounts than root can replace $each: chown -R root its folder"; continue; fi
    usage=$("$each" snapshot restore --help 2>&1) && code=0 || code=$?
    case $code:$each:$usage in
        0:*--data-dir*) tool=$each; break ;;
        # Since etcd 3.6, etcdctl lacks this command.
        0:* | [12]:*/etcdctl:*) ;;
        *) why="$each fails with exit code $code: $(printf '%s\n' "$usage" | head -n 1)" ;;
    esac
done
