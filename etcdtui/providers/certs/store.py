"""Generates and stores a CA and certificates for new clusters."""

import contextlib
import datetime
import math
import os
import stat
from collections.abc import Callable, Iterator
from pathlib import Path

from cryptography import x509

from etcdtui.errors import ProviderError, file_errors, os_errors
from etcdtui.etcd.access import ClientTls
from etcdtui.paths import replace_file
from etcdtui.polling import open_locked
from etcdtui.providers.certs.issue import Names, Pair, common_name, general_names, issue, make_ca, utc_now
from etcdtui.providers.certs.parse import describe, extension, load, public_key_of, public_pem, trust_anchor

OPERATOR = Names("etcdtui")
"""The names in the operator's client certificate."""


def is_reusable(pair: Pair, ca: Pair, names: Names, now: datetime.datetime) -> bool:
    """Return whether a certificate was issued by this CA, has the same names and does not expire soon."""
    chain = load(pair.cert)
    # During a rotation, the CA file also has the old CA.
    return (
        trust_anchor(chain, load(ca.cert)) is not None
        and public_pem(chain[0]) == public_key_of(pair.key).pem
        and chain[0].subject == common_name(names.common)
        and set(extension(chain[0], x509.SubjectAlternativeName) or ()) == set(general_names(names.hosts))
        and not describe(chain[0]).needs_renewal(now.timestamp())
    )


class PkiStore:
    """A directory with mode 0700 that holds ``NAME.pem`` and ``NAME-key.pem`` for the CA and each
    certificate.

    Valid certificates are reused, so that resuming a bootstrap does not change them.
    """

    def __init__(self, directory: Path, cluster: str, now: Callable[[], datetime.datetime] = utc_now) -> None:
        self.directory = directory
        self._cluster = cluster
        self._now = now

    def ca(self) -> Pair:
        """Return the CA, creating it if necessary. Raises ProviderError if its files cannot be used."""
        with self._locked():
            return self._read("ca") or self._write("ca", make_ca(f"{self._cluster} etcd CA", self._now()))

    def pair(self, name: str, names: Names) -> Pair:
        """Return the certificate stored under this name, reissuing it unless it `is_reusable`."""
        ca = self.ca()
        with self._locked():
            stored = self._read(name)
            if stored is not None and is_reusable(stored, ca, names, self._now()):
                return stored
            return self._write(name, issue(ca, names, self._now()))

    def client(self) -> ClientTls:
        """Return the CA and the client certificate of the operator's console."""
        pair = self.pair("client", OPERATOR)
        ca_file, cert_file, _ = map(str, self.bundle)
        return ClientTls(self.ca().cert, pair.cert, pair.key, ca_file=ca_file, cert_file=cert_file)

    @property
    def bundle(self) -> tuple[Path, Path, Path]:
        """Return the paths of the CA, client certificate and key, for etcdctl and the profile."""
        return self._paths("ca")[0], *self._paths("client")

    def describe(self) -> str:
        """Describe the files that are written on this machine, for the review."""
        return f"here {self.directory}/ (0700): ca.pem, client.pem, client-key.pem and the rest, each 0600"

    # -- files -------------------------------------------------------------------------------------

    def _paths(self, name: str) -> tuple[Path, Path]:
        return self.directory / f"{name}.pem", self.directory / f"{name}-key.pem"

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Lock the directory against other threads and consoles, creating it if needed."""
        with os_errors(ProviderError, self.directory):
            self.directory.mkdir(parents=True, exist_ok=True, mode=0o700)
            if stat.S_IMODE(self.directory.stat().st_mode) & 0o077:
                self.directory.chmod(0o700)
            descriptor = open_locked(self.directory, math.inf)
        try:
            yield
        finally:
            os.close(descriptor)

    def _read(self, name: str) -> Pair | None:
        cert, key = self._paths(name)
        try:
            return Pair(cert.read_bytes(), key.read_bytes())
        except FileNotFoundError as error:
            # A key without a certificate is left over from an interruption and has never signed anything.
            if name == "ca" and cert.exists():
                text = f"{error.filename}: the key of the cluster's CA is missing"
                raise ProviderError(text, f"restore it, or move {self.directory} aside") from None
            return None
        except OSError as error:
            raise ProviderError(f"{error.filename}: {error.strerror}") from None

    def _write(self, name: str, pair: Pair) -> Pair:
        cert, key = self._paths(name)
        with file_errors(ProviderError, default=cert):
            # The key is written first, because `_read` rejects a CA without its key.
            replace_file(key, pair.key)
            replace_file(cert, pair.cert)
        return pair
