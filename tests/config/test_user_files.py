"""Reading user files in various encodings, and special files such as pipes and devices."""

import os
import threading
import time
from pathlib import Path

import pytest

from etcdtui import user_files
from etcdtui.cli import main
from etcdtui.ops.shared.backups.encryption import identities
from etcdtui.providers.certs.client import load_tls
from etcdtui.user_files import decode_text, first_line, read_user_file
from tests.support.pki import make_pki


def test_pipe_is_read_until_eof(tmp_path: Path) -> None:
    reader, writer = os.pipe()

    def write() -> None:
        for _ in range(3):
            os.write(writer, b"x" * 50_000)
            time.sleep(0.01)
        os.close(writer)

    thread = threading.Thread(target=write)
    thread.start()
    assert read_user_file(f"/dev/fd/{reader}") == b"x" * 150_000
    thread.join()
    os.close(reader)


def test_devices_directories_and_stalled_pipes_are_refused(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(user_files, "PIPE_TIMEOUT", 0.1)
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    for path, line in (
        ("/dev/zero", "Not a regular file"),
        (pipe, "Nothing was written"),
        (tmp_path, "directory"),
    ):
        with pytest.raises(OSError, match=line):
            read_user_file(path)
    silent = os.open(pipe, os.O_RDWR)
    with pytest.raises(OSError, match="was not closed within"):
        read_user_file(pipe)
    os.close(silent)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "latin-1"])
def test_common_text_encodings_are_decoded(encoding: str) -> None:
    assert decode_text("Schlüssel".encode(encoding)) == "Schlüssel"


def test_password_is_the_first_line_of_its_file() -> None:
    assert first_line("sécret word\N{NO-BREAK SPACE}\r\nchanged in May\r\n".encode("utf-16")) == "sécret word"


def test_age_key_file_in_utf16_with_crlf_is_read(tmp_path: Path) -> None:
    pyrage = pytest.importorskip("pyrage")
    file = tmp_path / "key.txt"
    file.write_bytes(f"# mine\r\n{pyrage.x25519.Identity.generate()}\r\n".encode("utf-16"))
    assert len(identities(file, "a snapshot")) == 1


def test_trailing_carriage_return_in_variables_is_ignored(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("ETCDCTL_ENDPOINTS", "127.0.0.1:1\r")
    monkeypatch.setenv("ETCDCTL_CACERT", "nowhere.pem\r")
    assert main(["status"]) == 2
    error = "etcdtui: nowhere.pem: cannot read CA certificates: No such file or directory\n"
    assert capsys.readouterr().err == error


@pytest.mark.parametrize("encoding", ["utf-8-sig", "latin-1", "utf-16"])
def test_pem_files_with_editor_artifacts_are_read(tmp_path: Path, encoding: str) -> None:
    pki = make_pki(tmp_path)
    files = (pki.ca, pki.client_cert, pki.client_key)
    clean = [file.read_bytes() for file in files]
    for file in files:
        text = file.read_text().replace("\n", "\N{NO-BREAK SPACE}\r\n  ")
        file.write_bytes(f"{text}\r\n# für die Prüfung\r\n{text}".encode(encoding))
    tls = load_tls(*map(str, files))
    assert [tls.ca, tls.cert, tls.key] == [item * 2 for item in clean]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
@pytest.mark.parametrize("password", ["", "€", "§Zb", "ñ$%&", "ä§ö&ü€&"])
def test_short_text_is_not_misread(password, encoding):
    assert decode_text(password.encode(encoding)) == password


def test_comment_in_an_unknown_encoding_does_not_hide_the_rest():
    assert decode_text("# 、\nkey: value".encode("shift-jis")).endswith("\nkey: value")
