# A function that creates a data directory or takes over an existing one, and notes a new or empty one.
# Inputs: data_directory PATH OWNER. OWNER may be empty.
# Output: "made PATH", or nothing.

data_directory() {
    local data="$1" owner="$2"
    if [ ! -d "$data" ]; then
        folders "$(dirname "$data")"
        note data "$data"
        mkdir -p "$data"
        PATH=$PATH:/usr/sbin:/sbin restorecon -- "$data" 2>/dev/null || :
        echo "made $data"
    elif ! noted data "$data" && [ -z "$(ls -A "$data" | head -n 1)" ]; then
        note held "$data"
    fi
    chmod 700 "$data"
    [ -z "$owner" ] || chown "$owner:" "$data"
}
