# Searches the files that start etcd, such as units and wrapper scripts, and the files that those name.
# Inputs: the texts to look for and the files, each separated by newlines.
# Output: pairs of a file and a text that it contains, or an empty text if it cannot be read. Each field ends
#   with a NUL.

texts=$1 queue=$2 newline='
'
seen=$newline elf=$(printf '\177ELF') blanks=$(printf ' \t')
separators="$blanks\"'=:;,()<>|&\`"
set -f
follow() { # FILE LINE: a name after a variable or without a directory may be next to the file
    IFS=$separators
    for word in $2; do
        word=${word#-}
        case $word in /*) next=$next$word$newline;; esac
        case $word in */* | *.sh | *.env) next=$next${1%/*}/${word##*/}$newline;; esac
    done
    IFS=$newline
}
search() { # FILE
    lines=0 limit=2000
    while IFS=$blanks read -r line || [ -n "$line" ]; do
        case $lines:$line in 0:"$elf"* | 0:-----BEGIN*) return;; 0:'#!'*) limit=100000;; esac
        lines=$((lines + 1))
        [ "$lines" -le "$limit" ] || return
        case $line in '#'*) continue;; esac
        for text in $texts; do
            case $line in *"$text"*) printf '%s\0%s\0' "$1" "$text";; esac
        done
        follow "$1" "$line"
    done
}
IFS=$newline
for _ in 1 2 3 4; do
    next=''
    for file in $queue; do
        # etcd's data and its log mention archives without using them.
        case $file in /dev/std* | /dev/fd/* | /proc/* | /sys/* | */member/* | */log/* | *.log | *.out) continue;; esac
        case $file in *.crt | *.key | *.pem) continue;; esac
        [ -f "$file" ] || continue
        case $seen in *"$newline$file$newline"*) continue;; esac
        seen=$seen$file$newline
        # shellcheck disable=SC2094  # nothing writes the file
        if [ -r "$file" ]; then search "$file" <"$file"; else printf '%s\0\0' "$file"; fi
    done
    queue=$next
done
:
