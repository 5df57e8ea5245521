# Lists the connections of TCP ports, watches what arrives there, and lists them again.
# Inputs: the seconds to watch, which needs root, or 0 to only list them; then the ports.
# Output: three parts, separated by "@". The first and the last are from ss. The second has a line
#   "SOURCE PORT DESTINATION PORT KIND" for each sender, with addresses in hex. KIND is 1 if a packet has
#   started with the header of a TLS record, and 0 if one has not. No content leaves the host.

set -e
PATH=$PATH:/usr/sbin:/sbin
seconds=$1; shift
filter=
for port; do filter="${filter:+$filter or }sport = :$port or dport = :$port"; done
list() { ss -tnip state established "( $filter )"; }

# A minimal Debian has only Perl, and a minimal Red Hat only Python. Both programs do the same.
watch() {
    if command -v python3 >/dev/null; then python3 -I -c '
import re, socket, struct, sys, time
end, ports, seen = time.monotonic() + int(sys.argv[1]), sys.argv[2:], set()
tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(3))
tap.settimeout(0.2)
while time.monotonic() < end:
    try:
        ip, (_, kind, direction, *_) = tap.recvfrom(160)
    except socket.timeout:
        continue
    if direction != socket.PACKET_HOST or len(ip) < 43:
        continue
    size4, size6 = struct.unpack("!2xHH", ip[:6])
    if kind == 0x0800 and ip[9] == 6:
        source, target, tcp = ip[12:16], ip[16:20], ip[(ip[0] & 15) * 4 : size4]
    elif kind == 0x86DD and ip[6] == 6:
        source, target, tcp = ip[8:24], ip[24:40], ip[40 : 40 + size6]
    else:
        continue
    data = tcp[(tcp[12] >> 4) * 4 :] if len(tcp) > 20 else b""
    if len(data) >= 3:
        sender, port = struct.unpack("!HH", tcp[:4])
        if str(port) in ports:
            is_tls = bool(re.match(b"[\x14-\x17]\x03[\x00-\x04]", data))
            seen.add("%s %d %s %d %d" % (source.hex(), sender, target.hex(), port, is_tls))
print("\n".join(seen))
' "$@"
    else perl -e '
my ($seconds, @ports) = @ARGV;
my %seen;
socket(my $tap, 17, 2, unpack("S", pack("n", 3))) or die "$!\n";
$SIG{ALRM} = sub { print "$_\n" for keys %seen; exit 0 };
alarm $seconds;
while (1) {
    my $from = recv($tap, my $ip, 160, 0) or next;
    my ($kind, $direction) = unpack("x2 n x6 C", $from);
    next if $direction != 0 || length($ip) < 43;
    my ($size4, $size6) = unpack("x2 n n", $ip);
    my ($source, $target, $tcp);
    if ($kind == 0x0800 && vec($ip, 9, 8) == 6) {
        ($source, $target) = unpack("x12 H8 H8", $ip);
        $tcp = substr(substr($ip, 0, $size4), (ord($ip) & 15) * 4);
    } elsif ($kind == 0x86DD && vec($ip, 6, 8) == 6) {
        ($source, $target) = unpack("x8 H32 H32", $ip);
        $tcp = substr($ip, 40, $size6);
    } else { next }
    my $data = length($tcp) > 20 ? substr($tcp, (vec($tcp, 12, 8) >> 4) * 4) : "";
    next if length($data) < 3;
    my ($sender, $port) = unpack("n n", $tcp);
    next unless grep { $_ == $port } @ports;
    my $is_tls = $data =~ /^[\x14-\x17]\x03[\x00-\x04]/ ? 1 : 0;
    $seen{"$source $sender $target $port $is_tls"} = 1;
}
' "$@"
    fi
}

list; echo @
if [ "$seconds" = 0 ]; then sleep 1; else watch "$seconds" "$@"; fi
echo @; list
