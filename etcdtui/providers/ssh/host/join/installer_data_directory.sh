data_directory() {
    if [ ! -d "$1" ]; then
        folders "$(dirname "$1")"
        note data "$1"
        mkdir -p "$1"
        PATH=$PATH:/usr/sbin:/sbin restorecon -- "$1" 2>/dev/null || :
        echo "made $1"
    elif ! noted data "$1" && [ -z "$(ls -A "$1" | head -n 1)" ]; then
        note held "$1"
    fi
    chmod 700 "$1"
    [ -z "$2" ] || chown "$2:" "$1"
}
