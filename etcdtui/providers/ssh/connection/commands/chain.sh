# Runs commands in order until one fails, and then a last one, which gets the rest of stdin.
# Inputs: for each command the number of its words, 1 or nothing for whether it has input, and its words.
#   Then 0, and the last command. Stdin begins with a line for each input, escaped for `printf %b`.
# Output: the number of the command that has failed, with its output on stderr; or "done", and the output of
#   the last command.

number=0
while [ "$1" != 0 ]; do
    count=$1 has_input=$2 input='' words='' n=0; shift 2
    while [ $((n += 1)) -le "$count" ]; do words="$words \"\${$n}\""; done
    [ -z "$has_input" ] || IFS= read -r input || { echo 'only a part of the command arrived' >&2; exit 1; }
    output=$(printf %b "$input" | eval "$words" 2>&1) ||
        { code=$?; echo "$number"; printf '%s\n' "$output" >&2; exit "$code"; }
    shift "$count"; number=$((number + 1))
done
shift; echo 'done'; exec "$@"
