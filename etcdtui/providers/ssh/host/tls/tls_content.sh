# Functions that print the public content of a TLS file. A private key never leaves the host.
# Inputs: certificates FILE; public_key FILE; tls_content KIND FILE, where KIND is certificate, crl or key.
# Output: PEM text, or a CRL in Base64. tls_content starts with a line "@ STATUS".

certificates() { # a certificate file may contain the private key too
    head -c 1000000 -- "$1" | tr -d '@%' | awk '
        /-----BEGIN/ { on = /BEGIN CERTIFICATE-----/ && !/KEY-----/ }
        on
        /-----END/ && !/BEGIN/ { on = 0 }'
}
public_key() { openssl pkey -pubout -passin pass: -in "$1" 2>/dev/null </dev/null; }
tls_content() { # KIND FILE: prints "@ STATUS" and the content
    if [ "$1" = certificate ]; then echo '@ ok'; certificates "$2"
    elif [ "$1" = crl ]; then echo '@ base64'; grep -q 'PRIVATE KEY' "$2" || base64 < "$2"
    elif ! command -v openssl >/dev/null; then echo '@ no-openssl'
    elif public=$(public_key "$2"); then printf '@ ok\n%s\n' "$public"
    elif openssl pkey -noout -passin pass: -in "$2" 2>&1 </dev/null |
        grep -qiE 'unsupported (private key )?algorithm|unknown group|for fips'; then echo '@ old-openssl'
    else echo '@ invalid'; fi
}
