# Lists the mounts with their types, and the rules of systemd-tmpfiles.
# Inputs: none.
# Output: lines that start with mountinfo or tmpfiles.

sed 's/^/mountinfo /' /proc/self/mountinfo || exit
# Before systemd 239, there is no command that leaves out the overridden files.
{
    systemd-tmpfiles --cat-config || sed '' /etc/tmpfiles.d/*.conf /run/tmpfiles.d/*.conf /usr/lib/tmpfiles.d/*.conf
} 2>/dev/null | sed 's/^/tmpfiles /'
