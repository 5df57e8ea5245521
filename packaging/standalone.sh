#!/bin/sh
# etcdtui with a bundled Python. The archive follows the last line of this script; see docs/installation.md.
set -eu
home=${XDG_CACHE_HOME:-$HOME/.cache}/etcdtui/standalone/@VERSION@
if [ ! -x "$home/bin/python3" ]; then
	mkdir -p "$home.$$"
	trap 'rm -rf "$home.$$"' EXIT
	sed '1,/^exit 70$/d' "$0" | gzip -dc | tar -x -C "$home.$$" --no-same-owner
	mv -T "$home.$$" "$home" 2>/dev/null || [ -x "$home/bin/python3" ]
	rm -rf "$home.$$"
	trap - EXIT
fi
name=etcdtui
case $0 in *kubectl*) name=${0##*/} ;; esac
# The bundled OpenSSL would look for the system's CA certificates under its build prefix.
for file in /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/cert.pem; do
	[ -n "${SSL_CERT_FILE:-}" ] || [ ! -f "$file" ] || export SSL_CERT_FILE="$file"
done
exec "$home/bin/python3" -I "$home/bin/$name" "$@"
exit 70
