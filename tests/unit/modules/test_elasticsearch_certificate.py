# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module elasticsearch_certificate with the real openssl, and two who talk to each other with what it makes."""

from __future__ import annotations

import socket
import ssl
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from module_run import run_module
from module_utils.systems.elasticsearch.api import ApiError, Client, Credentials, Untrusted


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    return tmp_path / "authority"


def run(folder: Path, is_check: bool = False, **arguments: Any) -> dict[str, Any]:
    """What the module answers."""
    given = {"directory": str(folder), "cluster": "logs", **arguments, "_ansible_check_mode": is_check}
    return run_module("elasticsearch_certificate", given)


ES1 = {"name": "es1", "names": ["es1", "127.0.0.1"]}


def files(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def test_what_is_right_stays_and_keys_are_for_the_owner(folder: Path) -> None:
    assert run(folder, is_check=True, **ES1)["changed"]
    assert not folder.exists()
    assert run(folder, **ES1)["reasons"] == ["there is none"]
    made = files(folder)
    assert sorted(made) == ["ca.crt", "ca.key", "es1.crt", "es1.key"]
    assert {(folder / name).stat().st_mode & 0o777 for name in ("ca.key", "es1.key")} == {0o600}
    assert not run(folder, **ES1)["changed"]
    assert files(folder) == made


def test_a_certificate_for_other_names_or_that_ends_soon_is_issued_again_by_the_same_authority(folder: Path) -> None:
    run(folder, **ES1)
    before = files(folder)
    assert run(folder, name="es1", names=["es1", "2001:db8::1"])["reasons"] == ["it is for DNS:es1, IP:127.0.0.1"]
    assert not run(folder, name="es1", names=["2001:db8:0::1", "es1"])["changed"]
    assert run(folder, **ES1, days=20)["changed"]
    assert run(folder, **ES1)["reasons"] == ["it ends soon"]
    (folder / "es1.key").write_bytes(before["ca.key"])
    assert run(folder, **ES1)["reasons"] == ["its key is another one"]
    assert files(folder)["ca.key"] == before["ca.key"]


def test_an_authority_that_has_lost_its_key_is_not_replaced(folder: Path) -> None:
    run(folder, **ES1)
    (folder / "ca.key").unlink()
    assert "ca.key is not there. Bring it back" in run(folder, **ES1)["msg"]
    assert sorted(files(folder)) == ["ca.crt", "es1.crt", "es1.key"]


def test_what_is_no_name_is_refused(folder: Path) -> None:
    assert "invalid host name or address 'a b'" in run(folder, name="es1", names=["a b"])["msg"]
    assert "certificate of the CA" in run(folder, name="ca", names=["ca"])["msg"]
    assert not folder.exists()


def context(folder: Path, name: str, side: int) -> ssl.SSLContext:
    found = ssl.SSLContext(side)
    found.load_cert_chain(folder / f"{name}.crt", folder / f"{name}.key")
    found.load_verify_locations(folder / "ca.crt")
    found.verify_mode = ssl.CERT_REQUIRED
    return found


def test_nodes_believe_each_other(folder: Path) -> None:
    run(folder, **ES1)
    run(folder, name="es2", names=["es2", "127.0.0.1"])
    seen: list[Any] = []
    with socket.create_server(("127.0.0.1", 0)) as listener:

        def serve() -> None:
            side = context(folder, "es1", ssl.PROTOCOL_TLS_SERVER)
            with listener.accept()[0] as raw, side.wrap_socket(raw, server_side=True) as link:
                seen.append(link.getpeercert())
                link.sendall(b"well")

        thread = threading.Thread(target=serve)
        thread.start()
        side = context(folder, "es2", ssl.PROTOCOL_TLS_CLIENT)
        raw = socket.create_connection(listener.getsockname(), 30)
        # checks the address, too
        with side.wrap_socket(raw, server_hostname="127.0.0.1") as link:
            assert link.recv(4) == b"well"
        thread.join()
    assert ("DNS", "es2") in seen[0]["subjectAltName"]


def test_another_authority_is_a_reason_and_the_key_stays(folder: Path) -> None:
    run(folder, **ES1)
    key = files(folder)["es1.key"]
    for name in ("ca.crt", "ca.key"):
        (folder / name).unlink()
    run(folder, name="es2", names=["*.example.net"])
    assert run(folder, **ES1)["reasons"] == ["another CA has signed it"]
    assert files(folder)["es1.key"] == key


def test_the_client_verifies_a_node_and_can_go_on_without(folder: Path) -> None:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200 if self.headers["Authorization"] == "Basic YTpi" else 401)
            self.end_headers()
            self.wfile.write(b'{"name": "es1"}')

    run(folder, **ES1)
    side = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    side.load_cert_chain(folder / "es1.crt", folder / "es1.key")
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = side.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()

        def connect(ca_file: str, password: str = "b") -> Client:
            return Client("127.0.0.1", server.server_port, Credentials(True, ca_file, "a", password))

        try:
            assert connect(str(folder / "ca.crt")).call("GET", "/") == {"name": "es1"}
            with pytest.raises(ApiError, match="401"):
                connect(str(folder / "ca.crt"), "wrong").call("GET", "/")
            for ca_file in ("", str(folder / "missing.crt")):
                client = connect(ca_file)
                with pytest.raises(Untrusted):
                    client.call("GET", "/")
                client.certificate_error = "unknown CA"
                assert client.call("GET", "/") == {"name": "es1"}
        finally:
            server.shutdown()
