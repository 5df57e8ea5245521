"""The errors with which etcd 3.4 to 3.7 fails to start or to join.

The rows for settings and membership cover every error of etcd's flag parser, ``embed.Config``,
``config.ServerConfig`` and its bootstrap. A test compares them with etcd's sources and binaries.
"""

import re
from dataclasses import dataclass, replace

from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import Trait, has_trait
from etcdtui.model.settings.member import REMOVE_ONE


@dataclass(frozen=True, slots=True)
class Failure:
    """One reason why etcd does not start or join."""

    pattern: str
    """Matches the message of etcd 3.4 to 3.7."""
    code: Code
    meaning: str
    repair: str = ""
    """The instruction for the operator. Empty if the data is unusable and the member must be replaced."""
    while_running: bool = False
    """Whether etcd logs the message and keeps running without serving."""
    is_in_facts: bool = False
    """Whether the certificate and settings checks detect it too. They know when it has been fixed."""
    needs_start: bool = True
    """Whether the member has to be started after `repair`."""
    has_files: bool = False
    """Whether the data is lost although the data directory has a WAL and a database."""
    in_pod: str = ""
    """Replaces `repair` for a pod, which the kubelet starts again."""
    settings: tuple[str, ...] | None = None
    """For a rejection, the settings that can be at fault although the message does not name them."""
    is_of_first_start: bool = False
    """Whether etcd checks this only if it has no WAL."""

    @property
    def check(self) -> str:
        return self.code.check

    @property
    def is_data_gone(self) -> bool:
        return has_trait(self.code, Trait.DATA_GONE)


def _rejects(pattern: str, settings: str, repair: str, *, is_in_facts: bool = False) -> Failure:
    return Failure(
        pattern, Code.SETTING_BLOCKS_START, "etcd rejects a setting", repair,
        is_in_facts=is_in_facts, settings=tuple(settings.split()),
    )  # fmt: skip


def _at_first_start(pattern: str, settings: str, repair: str) -> Failure:
    return replace(_rejects(pattern, settings, repair), is_of_first_start=True)


_SET_INITIAL_CLUSTER = "set --initial-cluster to the names and peer URLs of the member list"
_IDENTITY = "name initial-advertise-peer-urls initial-cluster"
_DISCOVERY = "discovery discovery-srv discovery-srv-name discovery-token discovery-endpoints"
_LISTENERS = "listen-peer-urls listen-client-urls listen-client-http-urls listen-metrics-urls"
_KEY_PAIRS = "cert-file key-file peer-cert-file peer-key-file"
_ALLOWED = "peer-cert-allowed-cn peer-cert-allowed-hostname client-cert-allowed-hostname"
_LOG_ROTATION = "enable-log-rotation log-outputs log-rotation-config-json"
_URL_FORM = "write each URL as `http://HOST:PORT` or `https://HOST:PORT`, with an IPv6 address in brackets"
EXPIRED = "certificate has expired"

UNREADABLE_DATA = Failure("", Code.DATA_UNREADABLE, "its data is damaged")
"""etcdtui itself cannot parse the data directory."""
DAMAGED_DATABASE = Failure(
    r"freepages: failed to get all reachable pages|page \d+ already freed|Page expected to be|"
    r"invalid (database|page type|freelist page)|checksum error|file size too small|"
    r"failed to find database snapshot|failed to recover v3 backend from snapshot|"
    r"failed to unmarshal mvccpb|found data inconsistency with peers",
    Code.DATABASE_DAMAGED,
    "its database is damaged",
)
REJECTIONS = (
    # The command line, the variables and the configuration file.
    replace(_rejects(r"conflicting environment variable", "", REMOVE_ONE, is_in_facts=True),
            meaning="a setting is both a flag and a variable"),
    _rejects(r"flag provided but not defined", "",
             "remove the flag or correct its name: this etcd version does not have it", is_in_facts=True),
    _rejects(r"flag needs an argument|bad flag syntax|is not a valid flag", "",
             "join each flag and its value with an equals sign, and remove other words and line breaks"),
    _at_first_start(r"error querying DNS SRV|in SRV records|during SRV discovery|from DNS for \S+ has scheme",
                    "discovery-srv discovery-srv-name initial-advertise-peer-urls",
                    "publish an SRV record with this member's peer URL, or use initial-cluster instead"),
    _at_first_start(r"error setting up initial cluster", "initial-cluster",
                    f"list each member as NAME=URL, and {_URL_FORM}"),
    _rejects(r"URL (scheme must be|must not contain a path|address does not have the form)|no valid URLs"
             r'|must be (in the format )?"host:port"|unexpected empty host|error setting up \S+-urls'
             r"|for (flag -\S+-urls|ETCD_\S+_URLS): ", "", _URL_FORM, is_in_facts=True),
    _rejects(r"listen tcp: address \S+: invalid port", _LISTENERS, "use a port up to 65535"),
    _rejects(r"invalid (boolean )?value .* for ", "",
             "give it a value that `etcd --help` allows, without quotes or units that etcd does not know",
             is_in_facts=True),
    _rejects(r"error converting YAML to JSON", "config-file", "correct the YAML at that line"),
    _rejects(r"cannot unmarshal \w+ into Go (struct field|value of type embed)", "",
             "give the value the type that the error names: a string is in quotes, with commas for a list"),
    # Listeners and TLS.
    replace(_rejects(r"expected IP in URL for binding", _LISTENERS,
                     "listen on the host's IP address or 0.0.0.0 instead of a name", is_in_facts=True),
            in_pod="make 0.0.0.0 the host of listen-peer-urls and listen-client-urls"),
    _rejects(r"advertise-client-urls is required|must advertise accessible url", "advertise-client-urls",
             "set advertise-client-urls to the URL at which clients reach this member"),
    _rejects(r"cannot bind both", "listen-client-urls listen-client-http-urls", "give each its own port"),
    _rejects(r"must be provided for metrics secure url", "listen-metrics-urls cert-file key-file",
             "set cert-file and key-file, or serve the metrics over http://"),
    _rejects(r"ClientKeyFile and ClientCertFile must",
             "client-cert-file client-key-file peer-client-cert-file peer-client-key-file",
             "set both the certificate and its key, or neither"),
    _rejects(r"KeyFile and CertFile (must|are not presented)|TLS key/cert .* must be provided", _KEY_PAIRS,
             "set a certificate and its key for each listener with https://"),
    _rejects(r"Allowed\w+ and Allowed\w+ are mutually exclusive|invalid peer-transport-security", _ALLOWED,
             "keep only one restriction of the peers' names"),
    _rejects(r"unexpected TLS cipher suite|CipherSuites is already specified", "cipher-suites",
             "list Go's names of cipher suites, without quotes or spaces"),
    _rejects(r"cipher suites cannot be configured", "cipher-suites tls-min-version",
             "remove cipher-suites, which does not apply to TLS 1.3"),
    _rejects(r"unexpected TLS version|min version \S+ is greater than max", "tls-min-version tls-max-version",
             "use TLS1.2 or TLS1.3, with a minimum that is not above the maximum"),
    _rejects(r"selfSignedCertValidity is invalid", "self-signed-cert-validity", "use at least 1 year"),
    # Other values.
    _rejects(r"--(election-timeout|heartbeat-interval)\S* (must be|should be|is too long)",
             "election-timeout heartbeat-interval",
             "use milliseconds, with an election timeout from 5 heartbeat intervals to 50000",
             is_in_facts=True),
    _rejects(r"error parsing CompactionRetention", "auto-compaction-retention",
             "use a number, or a duration in hours or minutes such as 72h"),
    _rejects(r"(unknown|undefined) auto-compaction-mode|auto-compaction-mode is undefined"
             r"|unsupported compaction mode", "auto-compaction-mode",
             "set auto-compaction-mode to periodic or revision"),
    _rejects(r"compact-hash-check-time must be", "", "use a duration above 0"),
    _rejects(r"unexpected clusterState", "initial-cluster-state", "use new or existing"),
    _rejects(r"auth: (invalid auth (options|signature method)|missing key data|public and private keys)",
             "auth-token", "use `simple`, or `jwt` with a sign-method and key files that etcd can read"),
    _rejects(r"unknown logger option|--logger=capnslog is removed", "logger", "use zap"),
    _rejects(r"(unknown|unrecognized) level", "log-level", "use debug, info, warn, error, panic or fatal"),
    _rejects(r"unknown log format", "log-format", "use json or console"),
    _rejects(r"log rotation config|--log-outputs requires a single file", _LOG_ROTATION,
             "rotate exactly one log file, with valid JSON as the configuration"),
    _rejects(r"log-?outputs?\b|open sink", "log-outputs log-output logger",
             "use only `default`, or files that etcd can create; etcd 3.4 needs logger=zap for a file"),
    _rejects(r"tracing (sampling rate|configurition)", "distributed-tracing-sampling-rate "
             "experimental-distributed-tracing-sampling-rate", "use a rate from 0 to 1000000"),
    _rejects(r"requires (enabling feature gate|experimental-enable-lease)|feature gate|missing bool value",
             "feature-gates experimental-enable-lease-checkpoint-persist",
             "list this version's gates as NAME=true or NAME=false, with the gates that they require"),
    _rejects(r"are mutually exclusive|at the same time, please|flags are set\. Use only", "",
             "keep only one of them"),
    _rejects(r"v2 proxy is deprecated|setting up (discovery-fallback|proxyFlag)", "discovery-fallback proxy",
             "remove the settings of the v2 proxy"),
    # Discovery and membership.
    _rejects(r"multiple discovery or bootstrap flags|both v2 discovery settings",
             f"initial-cluster {_DISCOVERY}", "keep only one way to find the peers"),
    _rejects(r"both --discovery-token|discovery-endpoints must not contain", _DISCOVERY,
             "set discovery-token together with discovery-endpoints, or neither"),
    _at_first_start(r"discovery URL should not be set", "discovery initial-cluster-state",
                    "join with initial-cluster instead of discovery"),
    _at_first_start(r"discovery: \w|discovery (cluster .* has duplicate|token was already used)"
                    r"|registered with discovery service|duplicated name has", f"name {_DISCOVERY}",
                    "for a new cluster, use a new token with its size, and unique names and peer URLs; "
                    "to join a running one, use initial-cluster"),
    _at_first_start(r"initial cluster unset|unsupported bootstrap config", "initial-cluster",
                    "set initial-cluster to NAME=URL for each member"),
    _at_first_start(r"initial cluster .* has duplicate url", "initial-cluster",
                    "list each peer URL only once"),
    _at_first_start(r"couldn't find local name|but missing from --initial|to match --initial-cluster",
                    _IDENTITY, "make initial-cluster list this member's name with exactly its peer URLs"),
    Failure(r"unmatched member while checking PeerURLs|no match found for existing member",
            Code.PEER_URL_MISMATCH, "its --initial-cluster has a peer URL that is not in the member list",
            _SET_INITIAL_CLUSTER, settings=("initial-cluster",), is_of_first_start=True),
    Failure(r"member count is unequal", Code.INITIAL_CLUSTER_WRONG,
            "its --initial-cluster does not list exactly the members",
            _SET_INITIAL_CLUSTER, settings=("initial-cluster",), is_of_first_start=True),
)  # fmt: skip
"""Each repair continues ``correct SETTING in FILE:``."""
_OTHER_REJECTION = _rejects(r"failed to verify flags|error verifying flags", "", "see the error")
"""etcd puts this before each error of its validation, also in later versions."""
FAILURES = (
    Failure(r"permanently removed from the cluster", Code.MEMBER_REMOVED,
            "it was removed from the cluster, so it cannot rejoin with its data"),
    Failure(r"cluster ID mismatch", Code.OTHER_CLUSTER,
            "it belongs to another cluster, because it was started with other data or with "
            "--initial-cluster-state new", while_running=True),
    Failure(r"no space left on device|disk quota exceeded", Code.DISK_FULL, "its disk is full",
            "free space on the disk of its data directory", in_pod="enlarge its volume"),
    Failure(r"read-only file system|input/output error", Code.DISK_FAILING,
            "its disk is read-only or failing", "repair the file system; `dmesg -T` shows its errors",
            in_pod="make its `volumeMounts` entry writable, or repair the volume"),
    Failure(r"private key (type )?does not match", Code.CERTIFICATE_INVALID,
            "a key does not match its certificate", "install the matching key", is_in_facts=True),
    Failure(r"failed to find (any|certificate) PEM data|tls: failed to parse private key|"
            r"open \S+\.(pem|crt|key): no such file",
            Code.CERTIFICATE_INVALID, "a certificate or key file is missing or damaged",
            "restore the file", is_in_facts=True,
            in_pod="make `volumeMounts` and the keys of the Secret match etcd's TLS paths"),
    Failure(rf"{EXPIRED}|not yet valid", Code.TLS_EXPIRY_ERROR, "a certificate has expired",
            "renew the certificate", is_in_facts=True),
    Failure(r"(open|mkdir|stat|WAL|directory)\b[^;·]*permission denied|without desired file permission",
            Code.PERMISSION_DENIED, "etcd lacks the permission for a file",
            "give etcd's account the ownership of that path (chown -R)",
            in_pod="set `securityContext.fsGroup`, or change the volume's owner in an init container"),
    # Before "failed to purge": etcd also exits with that message if it has no file descriptor left.
    Failure(r"too many open files", Code.OPEN_FILES_EXHAUSTED, "it reached its limit of open files",
            "stop the client that leaks connections or raise LimitNOFILE",
            in_pod="stop the client that leaks connections"),
    Failure(r"/member/\.touch: not a directory", Code.MEMBER_DATA_LOST,
            "its data directory is empty, and etcdtui has fenced it: the file `member` names the archive"),
    Failure(r"has already been bootstrapped|failed to purge|/member/\S*: no such file or directory",
            Code.MEMBER_DATA_LOST, "its WAL or its whole data directory is gone"),
    Failure(r"tocommit\(\d+\) is out of range \[lastIndex\(0\)", Code.MEMBER_DATA_LOST,
            "it has started with an empty WAL, although it has acknowledged writes before", has_files=True),
    Failure(r"tocommit\(\d+\) is out of range", Code.MEMBER_DATA_LOST,
            "it lacks writes that it has acknowledged: its disk was rolled back, or has lost them",
            has_files=True),
    Failure(r"wal: (file|snapshot) not found", Code.WAL_DAMAGED,
            "its write-ahead log or its raft snapshot is damaged or incomplete"),
    Failure(r"crc mismatch|max entry size limit exceeded|wal: slice bounds|"
            r"(failed to read(?! \w+ on stream)|cannot read|read wal error).*(WAL|unexpected EOF)|walpb:|"
            r"state\.commit \d+ is out of range",
            Code.WAL_DAMAGED, "its write-ahead log is damaged"),
    DAMAGED_DATABASE,
    Failure(r"cannot assign requested address", Code.ADDRESS_UNAVAILABLE,
            "it listens on an address that its host does not have",
            "put the host's current address into the listen and advertise URLs, start the member, "
            "then update its peer URLs", is_in_facts=True, needs_start=False,
            in_pod="put 0.0.0.0 into etcd's listen URLs, because a pod's address changes"),
    Failure(r"address already in use", Code.PORT_IN_USE, "another process listens on its port",
            "stop that process (`ss -ltnp` shows it)",
            in_pod="change the port, which another container or, with `hostNetwork`, the node uses"),
    Failure(r"file already locked|flocked by another process|another etcd process is using",
            Code.DATA_DIR_LOCKED, "another process has locked its data", "stop that process",
            while_running=True, in_pod="give each pod its own volume, with `volumeClaimTemplates`"),
    Failure(r"(?i:both) member and proxy|v2 http proxy has already been", Code.DATA_DIR_INVALID,
            "its data directory has the files of a v2 proxy",
            "move the directory `proxy` out of its data directory"),
    Failure(r"disallowed custom content in v2store", Code.VERSION_INCOMPATIBLE,
            "its data has keys of the v2 API, which this etcd version refuses",
            "run the previous version with --enable-v2, and migrate or delete the v2 keys; upgrade only when "
            "`etcdutl check v2store` passes"),
    Failure(r"cannot be downgraded|invalid downgrade|version \S+ is not supported|"
            r"incompatible with current running",
            Code.VERSION_INCOMPATIBLE, "its etcd version does not fit its data or the cluster",
            "install the etcd version that it last ran, or that the other members run"),
    *REJECTIONS,
    _OTHER_REJECTION,
)  # fmt: skip
"""The first match counts."""

_ANY_FAILURE = re.compile("|".join(failure.pattern for failure in FAILURES))
_MEMBER_DUMP = re.compile(r" \{ClusterID:.*?(?:RemovedMemberIDs:\[[^\]]*\]\}|…|$)")
_NEEDS_PEERS = re.compile(r"cannot fetch cluster info|retrieve cluster information|dial tcp|lookup ")
_VARYING = re.compile(r"\[?[\da-f]*:[\da-f]*:[\da-f:.]*\]?|\b[\da-f]{12,16}\b|\d+")
MAX_ERROR_LENGTH = 2000


def recognize(message: str) -> Failure | None:
    """Return the failure that a log message describes; None if it is unknown."""
    if not _ANY_FAILURE.search(message):  # text of etcd
        return None
    return next(failure for failure in FAILURES if re.search(failure.pattern, message))  # text of etcd


def shortened(error: str) -> str:
    """Return an error without Go's dump of all members, which fills a screen and says nothing new."""
    return _MEMBER_DUMP.sub("", error)[:MAX_ERROR_LENGTH]  # text of etcd


def needs_peers(error: str) -> bool:
    """Return whether etcd has exited because it could not reach another machine."""
    return _NEEDS_PEERS.search(error) is not None  # text of etcd


def common_form(error: str) -> str:
    """Mask the addresses, IDs and numbers, so that members with the same error have the same text."""
    return _VARYING.sub("#", error)  # text of etcd
