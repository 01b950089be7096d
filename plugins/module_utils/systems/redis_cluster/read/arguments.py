# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that the public modules share, and their conversion."""

from __future__ import annotations

import os
from typing import Optional

from ....host.accounts import find_unit_account
from ....pipeline.types import Arguments
from ..config.module_options import Connection, TlsArgument
from .client_files import read_client_file
from .resp import Credentials

#: Documented in the fragment ``redis_cluster``.
NODES_OPTION: Arguments = {
    "type": "list",
    "elements": "dict",
    "options": {
        "host": {"type": "str", "required": True},
        "port": {"type": "int", "default": 6379},
        "name": {"type": "str"},
        "machine": {"type": "str"},
        "weight": {"type": "float", "default": 1},
        "role": {"type": "str", "choices": ["any", "replica"], "default": "any"},
        "is_down": {"type": "bool", "default": False},
    },
}
CONNECTION_OPTIONS: Arguments = {
    "nodes": {**NODES_OPTION, "required": True},
    "masters": {"type": "int"},
    "replicas": {"type": "int", "default": 1},
    "anti_affinity": {"type": "str", "choices": ["required", "preferred"], "default": "required"},
    "username": {"type": "str", "default": "default"},
    "password": {"type": "str", "no_log": True},
    "password_file": {"type": "path", "no_log": False},
    "tls": {
        "type": "dict",
        "options": {
            "ca_file": {"type": "path"},
            "cert_file": {"type": "path"},
            "key_file": {"type": "path", "no_log": False},
            "verify": {"type": "bool", "default": True},
        },
    },
    "service_users": {"type": "list", "elements": "str", "default": ["redis", "valkey"]},
    "renamed": {"type": "dict", "default": {}},
    "connect_timeout": {"type": "float", "default": 5},
    "timeout": {"type": "float", "default": 60},
}


def build_credentials(connection: Connection, password: Optional[str] = None) -> Credentials:
    """Return the credentials of a connection. ``password`` overrides its options.

    Raises OSError if the password file cannot be read.
    """
    if password is None and (path := connection.get("password_file")):
        password = read_client_file(path).partition("\n")[0]
    tls = connection.get("tls") or TlsArgument()
    return Credentials(
        username=connection.get("username", "default"),
        password=password or connection.get("password") or os.environ.get("REDISCLI_AUTH", ""),
        uses_tls=connection.get("tls") is not None,
        ca_file=tls.get("ca_file") or "",
        cert_file=tls.get("cert_file") or "",
        key_file=tls.get("key_file") or "",
        verifies_certificate=tls.get("verify", True),
        renamed=connection.get("renamed") or {},
        timeout=connection.get("connect_timeout", Credentials.timeout),
        server_uids=[find_unit_account(user).uid for user in connection.get("service_users", ())],
    )
