export ETCDCTL_API=3
program=$(command -v -- "$1" || echo "$1") tool='' why=''
from_image "$2"
real=$(readlink -f -- "$program" || echo "$program")
for each in "$(dirname "$program")/etcdutl" "$(dirname "$real")/etcdutl" "$(dirname "$real")/etcdctl" \
    "$(command -v etcdutl)" "$(command -v etcdctl)"; do
    if [ ! -x "$each" ] || [ ! -f "$each" ]; then continue; fi
    if ! trusted "$each"; then why="other accounts than root can replace $each: chown -R root its folder"
    elif "$each" snapshot restore --help 2>&1 | grep -q -e --data-dir; then tool=$each; break; fi
done
