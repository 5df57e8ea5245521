# Searches a member's snapshots and WAL for signs of v2 keys.
# Inputs: the data directory and the WAL directory.
# Output: "none" only if all files were read and have no such sign.

data=$1 wal_dir=$2
find_wal "$data" "$wal_dir"; listable "$data/member/snap"; listable "$wal"
pattern=$(printf '(PUT|POST)\032..?/[12]/|^/[12]/|"Path":"/[12]/')
search() { LC_ALL=C grep -qE "$pattern" "$1"; }
if ! grep --version >/dev/null 2>&1 && command -v tr >/dev/null; then
    search() { { LC_ALL=C tr -s '\000' <"$1" || printf '\n/1/\n'; } | LC_ALL=C grep -qE "$pattern"; }
fi
for file in "$data"/member/snap/*.snap "$wal"/*.wal; do
    is_absent "$file" || { search "$file"; [ $? = 1 ] || exit 0; }
done
echo none
