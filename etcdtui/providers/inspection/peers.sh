# Probes the URLs of other members from this node, in parallel.
# Inputs: the timeout in seconds, the PID of etcd if it is in a container, its working directory, and its peer
#   CA, certificate and key; then for each URL "peer" or "client", the URL, its host and its port.
# Output: "other network", or lines that start with the index of a URL: the answers, and "@ STAGE EXIT_CODE".

seconds=$1 container=$2 cwd=$3 ca=$4 cert=$5 key=$6; shift 6
cd -- "${cwd:-.}" 2>/dev/null || :
if [ -n "$container" ]; then
    [ "/proc/$container/ns/net" -ef /proc/self/ns/net ] || { echo 'other network'; exit; }
    root=/proc/$container/root/; ca=${ca:+$root$ca} cert=${cert:+$root$cert} key=${key:+$root$key}
fi
has() { command -v "$1" >/dev/null; }
if timeout 5 true 2>/dev/null; then limit() { timeout "$@"; }; else limit() { shift; "$@"; }; fi
large=$(printf '%04700d' 0) pad=$large path=members
get() {
    printf 'GET /%s HTTP/1.0\r\nHost: %s\r\nX-Pad: %s\r\nX-Pad: %s\r\n\r\n' "$path" "${url#*//}" "$pad" "$pad"
}
fetch() {
    curl -q -gsSi --noproxy '*' --max-time "$seconds" -H "X-Pad: $pad" -H "X-Pad: $pad" "$@" "$url/$path"
}
request() {
    if [ "${url%%:*}" = http ]; then
        if has curl; then fetch
        elif has bash; then
            get | limit "$seconds" bash --norc -c 'exec 3<>"/dev/tcp/$0/$1" && cat >&3 && cat <&3' "$@"
        else get | limit "$seconds" nc "$@"; fi
    elif [ ! -r "$cert" ] || [ ! -r "$key" ] || [ ! -r "${ca:-/}" ]; then return 127
    elif has curl; then
        answer=$(with_curl 2>&1); code=$?
        # curl with NSS cannot load EC keys, and has few ciphers.
        case $code in 35 | 58 | 77)
            if has openssl && curl -V | grep -q NSS; then with_openssl; return; fi;;
        esac
        printf '%s\n' "$answer"; return $code
    else with_openssl; fi
}
with_curl() {
    # NSS takes a name without a slash for an entry in its database.
    case $cert in */*) ;; *) cert=./$cert;; esac
    if [ -n "$ca" ]; then set -- --cacert "$ca"; else set -- --insecure; fi
    set -- "$@" --cert "$cert" --key "$key" --pass none
    # The peer port offers HTTP/2 but does not serve it. curl before 7.33 has neither that nor the flag.
    fetch --http1.1 "$@"; code=$?; [ $code = 2 ] || return $code
    fetch "$@"
}
with_openssl() {
    get | limit "$seconds" openssl s_client -quiet -connect "${url#*//}" -cert "$cert" -key "$key" \
        -pass pass: ${ca:+-CAfile "$ca" -partial_chain -verify_return_error}
}
# Under sshd, bash would read ~/.bashrc, which can use up the time for the connection.
connect() {
    if has bash; then limit "$seconds" bash --norc -c 'exec 3<>"/dev/tcp/$0/$1"' "$@"
    elif has nc; then # nc has connected if it outlasts its own timeout
        limit "$((seconds + 1))" nc -w "$seconds" "$@"; code=$?
        [ $code = 124 ] || [ $code = 143 ] || return $code
    elif has curl; then fetch -v 2>&1 | grep -Eq 'Connected to|Established connection'
    else return 127; fi
}
is_late() { case $1 in 28 | 124 | 137 | 143) ;; *) false;; esac; }
probe() { # the URL in $kind, $url, $host and $port
    case $host in *:*) ;; *[!0-9.]*)
        limit "$((seconds * 3))" getent ahosts "$host"; code=$?; printf '\n@ resolve %s\n' $code
        case $code in 2 | 124) return;; esac;;
    esac
    result=0
    if [ "$kind" = peer ]; then
        reply=$(request "$host" "$port" 2>&1); result=$?; printf '%s\n@ request %s\n' "$reply" $result
        case $reply in *[Cc]luster-[Ii]d:*\[*\]*) return;; esac
    fi
    connect "$host" "$port"; code=$?; printf '\n@ connect %s\n' $code
    [ $code = 0 ] && is_late $result || return
    url=http://${url#*//} path=version
    pad=0; request "$host" "$port" >/dev/null 2>&1; code=$?; printf '@ small %s\n' $code
    ! is_late $code || return
    pad=$large; request "$host" "$port" >/dev/null 2>&1; printf '@ large %s\n' $?
}
n=0
while [ $# -gt 3 ]; do
    kind=$1 url=$2 host=$3 port=$4; shift 4
    probe </dev/null 2>&1 |
        while IFS= read -r line; do printf '%s %.4000s\n' $n "$line"; done &
    n=$((n + 1))
done
wait
