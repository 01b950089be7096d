# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the running node of this machine new certificates, or a new password."""

from __future__ import annotations

import contextlib
import socket
import ssl
import time
from collections.abc import Sequence
from urllib.parse import quote

from ....host.accounts import ROOT
from ....host.copies import pin_file
from ....host.files import write_atomically
from ....pipeline.errors import ValidationError
from ..change import keystore
from ..config.generated import BOOTSTRAP_PASSWORD
from ..config.settings import get_transport_port
from ..read.local import LocalNode, choose_host, choose_login
from ..types import Config


def load_certificates(node: LocalNode, config: Config, paths: Sequence[str], texts: Sequence[str]) -> None:
    """Write CA, key and certificate, and wait until the node uses them. Raises ValidationError.

    The server reads all three again when one has changed. So the new certificate shows that it has the CA, too.
    """
    for path, text in zip(paths, texts):
        write_atomically(path, text.encode(), 0o640, "root", node.service.service_group)
    deadline = time.monotonic() + config["settle_timeout"]
    for layer, port in (("transport", get_transport_port(node.settings)), ("http", node.port)):
        sockets = [sock for sock in node.sockets if sock["port"] == port and node.is_own_socket(sock)]
        if not sockets or node.settings.get(f"xpack.security.{layer}.ssl.certificate") != paths[-1]:
            continue
        while _read_served_certificate(choose_host([], sockets), port, paths) != ssl.PEM_cert_to_DER_cert(texts[-1]):
            if time.monotonic() >= deadline:
                raise ValidationError(
                    f"port {port} does not use the new {paths[-1]}. Run steadfast.ha.elasticsearch_restart, "
                    "and then this playbook again"
                )
            time.sleep(0.5)


def _read_served_certificate(host: str, port: int, paths: Sequence[str]) -> bytes | None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    with pin_file(paths[-1], ROOT) as certificate, pin_file(paths[-2], ROOT) as key:
        context.load_cert_chain(certificate, key, password="")
    with contextlib.suppress(OSError), context.wrap_socket(socket.create_connection((host, port), 10)) as secured:
        return secured.getpeercert(binary_form=True)
    return None


def change_password(node: LocalNode, config: Config, former_password: str) -> bool:
    """Set the password of the role's user, unless another node has done so. Return whether anything has changed.

    From then on the server ignores bootstrap.password. It is written, too, or the next run would restart the node.
    """
    login = choose_login(node, former_password)
    if login is not node:
        path = f"/_security/user/{quote(node.user, safe='')}/_password"
        login.client.call("PUT", path, {"password": node.password}, extra_timeout_s=60)
    secrets = {name: value for name, value in config["keystore"].items() if name == BOOTSTRAP_PASSWORD}
    is_stale = bool(keystore.find_changed_secrets(node, secrets))
    if is_stale:
        keystore.Keystore(node, node.service.account, node.home, node.config_dir, config["java_home"]).write(secrets)
    return login is not node or is_stale
