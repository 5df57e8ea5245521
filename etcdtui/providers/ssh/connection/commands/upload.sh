# Receives a file, which gets its name only when it is complete.
# Inputs: its path, the host's name, its size in bytes, and the compressors to try, separated by spaces. The
#   content is on stdin.
# Output: the first letter of the tool that reads the content: z, g, or c for cat.

path=$1 host=$2 size=$3 tools=$4
umask 077; part=$path.$host.$$
trap 'rm -f -- "$part"' EXIT; trap 'exit 1' HUP PIPE TERM
for tool in $tools cat; do ! command -v "$tool" > /dev/null || break; done
case $tool in
    zstd) printf z; zstd -dc > "$part";;
    gzip) printf g; gzip -dc > "$part";;
    *) printf c; cat > "$part";;
esac || exit 1
[ "$(wc -c < "$part")" -eq "$size" ] || { echo "only a part of it arrived" >&2; exit 1; }
mv -f -- "$part" "$path"
