# Prints a log file from a time on.
# Inputs: the time as "YYYY-MM-DD HH:MM:SS", the file, and the most lines to print.
# Output: those lines.

since=$1 file=$2 lines=$3
[ -r "$file" ] || { echo "$file cannot be read" >&2; exit 1; }
awk -v from="$since" '
found { print; next }
{
    line = $0
    if (match(line, /"ts\\?":\\?"[0-9]/)) line = substr(line, RSTART + RLENGTH - 1)
    sub(/^[{]"log":"/, "", line)
    line = substr(line, 1, 19)
    sub(/T/, " ", line)
    if (line ~ /^[0-9][0-9][0-9][0-9]-/ && line >= from) { found = 1; print }
}' "$file" | head -n "$lines"
