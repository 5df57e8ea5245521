"""The input of the validator: the TLS files, settings and addresses of a member."""

from dataclasses import dataclass, field

from etcdtui.etcd.access import ClientTls
from etcdtui.model.observed.facts import Role
from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.settings.member import MemberSettings
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile

LEAF_SETTINGS = {
    Role.SERVER: "cert-file",
    Role.GATEWAY: "client-cert-file",
    Role.PEER: "peer-cert-file",
    Role.PEER_CLIENT: "peer-client-cert-file",
    Role.DISCOVERY: "discovery-cert",
}
CA_SETTINGS = {
    Role.SERVER_CA: "trusted-ca-file",
    Role.PEER_CA: "peer-trusted-ca-file",
    Role.DISCOVERY_CA: "discovery-cacert",
}


@dataclass(slots=True)
class MemberTls:
    name: str
    is_answering: bool
    client_hosts: tuple[str, ...] = ()
    """The names that etcdtui expects in the server certificate."""
    peer_hosts: tuple[str, ...] = ()
    """The hosts in its https peer URLs. Empty if no peer connects to it with TLS."""
    client: ClientTls | None = None
    """The files with which etcdtui connects to it."""
    config: NodeConfig | None = None
    served: dict[Role, tuple[str, bytes]] = field(default_factory=dict)
    """The URL and the DER certificate of each port. No bytes if etcd failed to load its certificate."""
    advertised_hosts: tuple[str, ...] = ()
    """The hosts in its https client URLs."""
    version: tuple[int, ...] | None = None

    @property
    def settings(self) -> MemberSettings:
        return self.config.settings if self.config else MemberSettings({}, is_complete=False)

    @property
    def has_tls_gateway(self) -> bool:
        """Whether its JSON gateway needs a client certificate to pass requests on to the gRPC server."""
        settings = self.settings
        switch = "enable-grpc-gateway"
        is_on = switch not in settings.values or is_enabled(settings, switch)
        # With these settings the gateway fails whatever its certificate is, because it skips verification.
        is_filtered = settings.get("client-cert-allowed-hostname") or settings.get("client-cert-allowed-cn")
        has_tls = bool(self.client_hosts or self.advertised_hosts)
        return is_on and has_tls and not is_filtered and self.verifies("client")

    def verifies(self, side: str) -> bool:
        """Return whether it requires certificates on its ``client`` or its ``peer`` port."""
        settings = self.settings
        prefix = "peer-" if side == "peer" else ""
        has_ca = bool(settings.get(f"{prefix}trusted-ca-file"))
        return has_ca or is_enabled(settings, f"{prefix}client-cert-auth")

    def is_older_than(self, *version: int) -> bool:
        return self.version is not None and self.version < version

    def file(self, setting: str) -> TlsFile | None:
        """Return a file that is configured and could be checked."""
        file = self.config.files.get(setting) if self.config else None
        return None if file is None or file.unchecked else file
