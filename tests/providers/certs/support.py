"""A CRL, and a client of etcd's JSON gateway."""

import contextlib
import datetime
import http.client

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.serialization import Encoding

from etcdtui.providers.certs.parse import load
from tests.support.authority import Authority


def crl(certificate, encoding=Encoding.DER):
    """Return a CRL that is overdue and has a foreign signature. etcd ignores both."""
    then, (revoked,) = datetime.datetime(2020, 1, 1, tzinfo=datetime.UTC), load(certificate)
    entry = x509.RevokedCertificateBuilder(revoked.serial_number, then).build()
    builder = x509.CertificateRevocationListBuilder(revoked.issuer, then, then).add_revoked_certificate(entry)
    return builder.sign(Authority().key, hashes.SHA256()).public_bytes(encoding)


def http_status(port, context):
    with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", port, context=context)) as connection:
        connection.request("POST", "/v3/kv/range", '{"key": "YQ==", "serializable": true}')
        return connection.getresponse().status
