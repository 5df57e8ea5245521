"""The table of TLS errors has a row for each error of Go, etcd, OpenSSL and gRPC's BoringSSL."""

import re
import shutil
import ssl
import subprocess
from pathlib import Path

import pytest

from etcdtui.model import tls_errors
from etcdtui.model.tls_errors import TLS_ERRORS, Side, recognize

ALERTS = [error for error in TLS_ERRORS if error.is_alert]
NOT_OF_A_CONNECTION = (
    "cannot listen on TLS",
    "selfSignedCertValidity",
    "must both be present",
    "mutually exclusive",
    "cert has non empty Common Name",
)
"""etcd returns these while it loads its TLS settings."""


def go_folder(variable: str) -> Path:
    if (go := shutil.which("go")) is None:
        pytest.skip("Go is not installed")
    return Path(
        subprocess.run([go, "env", variable], capture_output=True, text=True, check=True).stdout.strip()
    )


def go_source(path: str) -> str:
    return (go_folder("GOROOT") / "src" / path).read_text(encoding="utf-8")


def filled(text: str) -> str:
    return re.sub("%[sdxv]", "10", text.replace("%q", '"10"'))


def test_each_alert_of_go_has_its_own_row():
    texts = re.findall(r'(?m)^\talert\w+: +"(.*)",$', go_source("crypto/tls/alert.go"))
    rows = {text: recognize(f"remote error: tls: {text}") for text in texts}

    assert len(texts) > 30 and not [text for text, row in rows.items() if row not in ALERTS]
    assert len(set(rows.values())) == len(texts)


def test_each_error_of_gos_certificate_check_has_a_row():
    lines = re.findall(r'(?m)^[^/\n]*?("x509: .*)', go_source("crypto/x509/verify.go"))
    # A variable between two strings is a name.
    texts = [
        filled("".join(re.findall(r'"([^"]*)"', re.sub(r'" \+ [^"]*', '""host"', line)))) for line in lines
    ]

    assert len(texts) > 20 and not [text for text in texts if recognize(text) is None]


def test_each_error_of_etcds_transport_has_a_row():
    files = list(go_folder("GOMODCACHE").glob("go.etcd.io/etcd/client/pkg/v3@*/transport/listener*.go"))
    sources = [file.read_text(encoding="utf-8") for file in files if not file.stem.endswith("_test")]
    if not sources:
        pytest.skip("etcd's source is not in Go's module cache")
    texts = {text for source in sources for text in re.findall(r'(?:Errorf|errors\.New)\("([^"]*)"', source)}
    texts = {text for text in texts if not any(part in text for part in NOT_OF_A_CONNECTION)}

    assert len(texts) >= 3 and not [text for text in texts if recognize(filled(text)) is None]


def test_each_alert_of_openssl_has_a_row_in_both_spellings():
    names = [alert.name.removeprefix("ALERT_DESCRIPTION_") for alert in ssl.AlertDescription]
    rows = {name: recognize(f"[SSL: TLSV1_ALERT_{name}]") for name in names}

    assert not [name for name, row in rows.items() if row not in ALERTS]
    assert len(set(rows.values())) == len(names)
    assert rows == {
        name: recognize(f"tlsv1 alert {name.lower().replace('_', ' ')}, errno 0") for name in names
    }


def test_each_alert_of_grpcs_library_has_a_row():
    from grpc._cython import cygrpc

    names = set(re.findall(rb"\0((?:SSLV3|TLSV1)_ALERT_[A-Z_]+)(?=\0)", Path(cygrpc.__file__).read_bytes()))
    if not names:
        pytest.skip("this build of gRPC has no TLS library of its own")
    assert not [name for name in names if recognize(name.decode()) not in ALERTS]


@pytest.mark.parametrize("error", TLS_ERRORS, ids=lambda error: error.pattern[:60])
def test_row_can_be_shown_and_repairs_the_side_that_it_blames(error):
    repair = error.repair
    assert tls_errors.sentence(error, "n1", "n2").endswith(".")
    for change in filter(None, (repair.of_rejected, repair.of_rejecter)):
        assert change.step.format(rejecter="n1", rejected="n2", cert="a.crt", ca="ca.crt", name="n2")

    if error.fault is not Side.EITHER and (repair.of_rejected or repair.of_rejecter):
        blames_rejected = (error.fault is Side.REPORTER) == error.is_alert
        assert repair.of_rejected if blames_rejected else repair.of_rejecter


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("x509: certificate is valid for a.example, b.example, not c.example", "c.example"),
        ("x509: certificate is valid for 10.0.0.1, not 2001:db8::1", "2001:db8::1"),
        ("x509: cannot validate certificate for 10.0.0.2 because it doesn't contain any IP SANs", "10.0.0.2"),
        (r"tls: \"10.0.0.3\" does not match any of DNSNames [\"a.example\"]", "10.0.0.3"),
        ("SSL: no alternative certificate subject name matches target host name 'a'", ""),
    ],
)
def test_missing_name_is_taken_from_the_error(text, name):
    error = recognize(text)
    assert error.repair is tls_errors.ADD_NAME and tls_errors.missing_name(error, text) == name


def test_defect_inside_an_unknown_authority_is_the_error():
    text = 'x509: certificate signed by unknown authority (possibly because of "{}" while trying to verify'
    weak = "x509: cannot verify signature: insecure algorithm SHA1-RSA"

    assert recognize(text.format(weak)).repair is tls_errors.REISSUE
    assert recognize(text.format("x509: ECDSA verification failure")).repair is tls_errors.TRUST


@pytest.mark.parametrize(
    "text", ["EOF", "read: connection reset by peer", "i/o timeout", "internal error", ""]
)
def test_other_errors_have_no_row(text):
    assert recognize(text) is None
