# Deletes a member's unit, configuration and certificates if etcdtui has written them, and its records.
# Inputs: the unit file, the configuration file, the directory of the certificates, the install record and the
#   PID file. The unit file or the PID file is empty.
# Output: lines "removed PATH".

unit=$1 config=$2 tls=$3 record=$4 pid=$5
for file in "$unit" "$config"; do
    [ -n "$file" ] || continue
    if grep -q 'ritten by etcdtui' "$file" 2>/dev/null; then
        rm -f -- "$file" && echo "removed $file"
        [ "$file" = "$config" ] && [ -d "$tls" ] && rm -rf -- "$tls" && echo "removed $tls"
        rmdir -- "$(dirname "$tls")" 2>/dev/null
    fi
    # Also delete the backup copies that later changes made.
    for was in "$file".before-*; do
        grep -q 'ritten by etcdtui' "$was" 2>/dev/null && rm -f -- "$was" && echo "removed $was"
    done
    prune_made "$file"
done
rm -f -- "$record"
[ -z "$pid" ] || rm -f -- "$pid"
[ -z "$unit" ] || systemctl daemon-reload
:
