# Searches a member's snapshots and WAL for signs of v2 keys.
# Inputs: the data directory, the WAL directory, and "hidden" to search only for hidden keys and for users.
# Output: "none" only if all files were read and have no such sign.

data=$1 wal_dir=$2
find_wal "$data" "$wal_dir"; listable "$data/member/snap"; listable "$wal"
pattern=$(printf '(PUT|POST)\032..?/[12]/|^/[12]/|"Path":"/[12]/')
if [ "$3" = hidden ]; then
    pattern=$(printf '((PUT|POST)\032..?|^|"Path":")/(2/|1/([^"]*/)?_)')
fi
search() { LC_ALL=C grep -qE "$pattern" "$1"; }
if ! grep --version >/dev/null 2>&1 && command -v tr >/dev/null; then
    search() { { LC_ALL=C tr -s '\000' <"$1" || printf '\n/1/\n'; } | LC_ALL=C grep -qE "$pattern"; }
fi
for file in "$data"/member/snap/*.snap "$wal"/*.wal; do
    is_absent "$file" || { search "$file"; [ $? = 1 ] || exit 0; }
done
echo none
