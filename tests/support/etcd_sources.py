"""Reads the error texts in etcd's sources, which Go has cached after `make tools`."""

import os
import re
from pathlib import Path

MODULES = Path(os.environ.get("GOMODCACHE", Path.home() / "go/pkg/mod")) / "go.etcd.io/etcd"
STARTUP_FILES = {
    "server": "embed/config*.go embed/etcd.go etcdmain/config.go etcdmain/etcd.go config/config.go "
    "etcdserver/bootstrap.go",
    "pkg": "flags/flag.go flags/urls.go flags/unique_urls.go",
    "client/pkg": "types/urls*.go tlsutil/versions.go tlsutil/cipher_suites.go transport/listener.go",
}
_ERROR = re.compile(
    r'(?:Errorf|errors\.New|\.Fatalf?|\.Panicf?)\(\s*((?:"(?:[^"\\]|\\.)*"\s*\+?\s*)+|`[^`]*`)'
)


def errors_in(files):
    """Return the format strings, with ``%v`` for each value."""
    sources = (file.read_text() for file in files if not file.name.endswith("_test.go"))
    literals = (literal.strip() for source in sources for literal in _ERROR.findall(source))
    texts = (re.sub(r'"\s*\+\s*"', "", literal)[1:-1].replace('\\"', '"') for literal in literals)
    return {re.sub(r"%[a-z]", "%v", text) for text in texts}


def startup_errors():
    return errors_in(
        file
        for module, patterns in STARTUP_FILES.items()
        for pattern in patterns.split()
        for file in MODULES.glob(f"{module}/v3@v3.[5-7].*/{pattern}")
    )
