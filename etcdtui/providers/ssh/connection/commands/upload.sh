umask 077; part=$1.$2.$$
trap 'rm -f -- "$part"' EXIT; trap 'exit 1' HUP PIPE TERM
for tool in $4 cat; do ! command -v "$tool" > /dev/null || break; done
case $tool in
    zstd) printf z; zstd -dc > "$part";;
    gzip) printf g; gzip -dc > "$part";;
    *) printf c; cat > "$part";;
esac || exit 1
[ "$(wc -c < "$part")" -eq "$3" ] || { echo "only a part of it arrived" >&2; exit 1; }
mv -f -- "$part" "$1"
