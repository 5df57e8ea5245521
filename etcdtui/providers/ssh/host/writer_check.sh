# Checks that files can be created or replaced. It changes nothing.
# Inputs: the kilobytes that must be free, then the paths.
# Output: none. It fails with the first obstacle.

set -e
least=$1; shift
for path; do
    file=$(real "$path"); dir=$(dirname "$file")
    while [ ! -d "$dir" ]; do dir=$(dirname "$dir"); done
    [ -w "$dir" ] || fail "$path: its directory is not writable"
    [ ! -e "$file" ] || [ -f "$file" ] || fail "$path: not a regular file"
    [ ! -e "$file" ] || [ -w "$file" ] || { [ -O "$file" ] && [ "$(id -u)" != 0 ]; } ||
        fail "$path: not writable"
    df -Pk "$dir" | awk -v least="$least" 'NR == 2 && $2 > 0 && $4 < least { exit 1 }' ||
        fail "$path: the disk is full"
    df -Pi "$dir" | awk 'NR == 2 && $2 > 0 && $4 < 16 { exit 1 }' || fail "$path: the disk has no free inodes"
done
