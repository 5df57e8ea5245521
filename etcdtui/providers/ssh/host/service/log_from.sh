[ -r "$2" ] || { echo "$2 cannot be read" >&2; exit 1; }
awk -v from="$1" '
found { print; next }
{
    line = $0
    if (match(line, /"ts\\?":\\?"[0-9]/)) line = substr(line, RSTART + RLENGTH - 1)
    sub(/^[{]"log":"/, "", line)
    line = substr(line, 1, 19)
    sub(/T/, " ", line)
    if (line ~ /^[0-9][0-9][0-9][0-9]-/ && line >= from) { found = 1; print }
}' "$2" | head -n "$3"
