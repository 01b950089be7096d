# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module elasticsearch_certificate with the real openssl, and TLS connections with its certificates."""

from __future__ import annotations

import socket
import ssl
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from module_run import run_module
from module_utils.systems.elasticsearch.read.api import ApiError, Client, Credentials, Untrusted


@pytest.fixture
def ca_dir(tmp_path: Path) -> Path:
    return tmp_path / "authority"


def run(ca_dir: Path, is_check: bool = False, **arguments: Any) -> dict[str, Any]:
    """Return the result of the module."""
    options = {"directory": str(ca_dir), "cluster": "logs", **arguments, "_ansible_check_mode": is_check}
    return run_module("elasticsearch_certificate", options)


ES1 = {"name": "es1", "names": ["es1", "127.0.0.1"]}


def read_files(ca_dir: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in ca_dir.iterdir()}


def test_valid_files_stay_and_only_the_owner_can_read_keys(ca_dir: Path) -> None:
    assert run(ca_dir, is_check=True, **ES1)["changed"]
    assert not ca_dir.exists()
    assert run(ca_dir, **ES1)["reasons"] == ["there is none"]
    first_files = read_files(ca_dir)
    assert sorted(first_files) == [".gitignore", "ca.crt", "ca.key", "es1.crt", "es1.key"]
    assert {(ca_dir / name).stat().st_mode & 0o777 for name in ("ca.key", "es1.key")} == {0o600}
    assert not run(ca_dir, **ES1)["changed"]
    assert read_files(ca_dir) == first_files


def test_the_same_ca_renews_a_certificate_that_has_other_names_or_expires_soon(ca_dir: Path) -> None:
    run(ca_dir, **ES1)
    before = read_files(ca_dir)
    assert run(ca_dir, name="es1", names=["es1", "2001:db8::1"])["reasons"] == ["it is for DNS:es1, IP:127.0.0.1"]
    assert not run(ca_dir, name="es1", names=["2001:db8:0::1", "es1"])["changed"]
    assert run(ca_dir, **ES1, days=20)["changed"]
    assert run(ca_dir, **ES1)["reasons"] == ["it ends soon"]
    (ca_dir / "es1.key").write_bytes(before["ca.key"])
    assert run(ca_dir, **ES1)["reasons"] == ["its key is another one"]
    assert read_files(ca_dir)["ca.key"] == before["ca.key"]


def test_git_adds_no_key_also_of_an_older_directory_or_of_a_rotation(ca_dir: Path) -> None:
    def list_added() -> set[str]:
        command = ["git", "-C", str(ca_dir.parent), "add", "--dry-run", "."]
        return {Path(word.strip("'")).name for word in subprocess.check_output(command, text=True).split()[1::2]}

    subprocess.run(["git", "init", "--quiet", ca_dir.parent], check=True)
    run(ca_dir, **ES1)
    run(ca_dir, **ES1, stage="add_ca")
    assert list_added() == {".gitignore", "ca.crt", "es1.crt"}
    (ca_dir / ".gitignore").unlink()
    assert "ca.key" in list_added()
    assert run(ca_dir, **ES1)["changed"]
    assert list_added() == {".gitignore", "ca.crt", "es1.crt"}


def test_a_ca_that_has_lost_its_key_is_not_replaced(ca_dir: Path) -> None:
    run(ca_dir, **ES1)
    (ca_dir / "ca.key").unlink()
    assert "ca.key is missing. Restore it from a backup" in run(ca_dir, **ES1)["msg"]
    assert sorted(read_files(ca_dir)) == [".gitignore", "ca.crt", "es1.crt", "es1.key"]


def test_an_invalid_name_is_refused(ca_dir: Path) -> None:
    assert "invalid host name or address 'a b'" in run(ca_dir, name="es1", names=["a b"])["msg"]
    assert "certificate of the CA" in run(ca_dir, name="ca", names=["ca"])["msg"]
    assert not ca_dir.exists()


def create_tls_context(ca_dir: Path, name: str, side: int) -> ssl.SSLContext:
    context = ssl.SSLContext(side)
    context.load_cert_chain(ca_dir / f"{name}.crt", ca_dir / f"{name}.key")
    context.load_verify_locations(ca_dir / "ca.crt")
    context.verify_mode = ssl.CERT_REQUIRED
    return context


def test_nodes_trust_each_other(ca_dir: Path) -> None:
    run(ca_dir, **ES1)
    run(ca_dir, name="es2", names=["es2", "127.0.0.1"])
    peer_certificates: list[Any] = []
    with socket.create_server(("127.0.0.1", 0)) as listener:

        def serve() -> None:
            side = create_tls_context(ca_dir, "es1", ssl.PROTOCOL_TLS_SERVER)
            with listener.accept()[0] as raw, side.wrap_socket(raw, server_side=True) as link:
                peer_certificates.append(link.getpeercert())
                link.sendall(b"pong")

        thread = threading.Thread(target=serve)
        thread.start()
        side = create_tls_context(ca_dir, "es2", ssl.PROTOCOL_TLS_CLIENT)
        raw = socket.create_connection(listener.getsockname(), 30)
        # checks the address, too
        with side.wrap_socket(raw, server_hostname="127.0.0.1") as link:
            assert link.recv(4) == b"pong"
        thread.join()
    assert ("DNS", "es2") in peer_certificates[0]["subjectAltName"]


def test_a_new_ca_renews_the_certificate_and_keeps_its_key(ca_dir: Path) -> None:
    run(ca_dir, **ES1)
    key = read_files(ca_dir)["es1.key"]
    for name in ("ca.crt", "ca.key"):
        (ca_dir / name).unlink()
    run(ca_dir, name="es2", names=["*.example.net"])
    assert run(ca_dir, **ES1)["reasons"] == ["another CA has signed it"]
    assert read_files(ca_dir)["es1.key"] == key


def test_the_client_verifies_a_node_and_can_go_on_without(ca_dir: Path) -> None:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200 if self.headers["Authorization"] == "Basic YTpi" else 401)
            self.end_headers()
            self.wfile.write(b'{"name": "es1"}')

    run(ca_dir, **ES1)
    side = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    side.load_cert_chain(ca_dir / "es1.crt", ca_dir / "es1.key")
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = side.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()

        def connect(ca_file: str, password: str = "b") -> Client:
            return Client("127.0.0.1", server.server_port, Credentials(True, ca_file, "a", password))

        try:
            assert connect(str(ca_dir / "ca.crt")).call("GET", "/") == {"name": "es1"}
            with pytest.raises(ApiError, match="401"):
                connect(str(ca_dir / "ca.crt"), "wrong").call("GET", "/")
            for ca_file in ("", str(ca_dir / "missing.crt")):
                client = connect(ca_file)
                with pytest.raises(Untrusted):
                    client.call("GET", "/")
                client.certificate_error = "unknown CA"
                assert client.call("GET", "/") == {"name": "es1"}
        finally:
            server.shutdown()
