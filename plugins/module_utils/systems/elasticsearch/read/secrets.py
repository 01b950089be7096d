# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the generated secrets of this node. Only their description leaves it with the state."""

from __future__ import annotations

from dataclasses import replace

from ....host.files import read_text
from ..config.generated import FIRST_USER, Secrets, SecretsState, parse_secrets, uses_generated_ca
from ..config.service import Service
from .local import LocalNode, choose_login


def read_secrets(service: Service) -> Secrets:
    """Return the secrets; without the file, none. Raises ValidationError, OSError."""
    return parse_secrets(read_text(service.secrets_file), service.secrets_file)


def add_generated_login(node: LocalNode) -> LocalNode:
    """Return the node with the generated password, unless the operator has given a login."""
    if node.password or node.user != FIRST_USER:
        return node
    secrets = read_secrets(node.service)
    if not secrets["password"]:
        return node
    return choose_login(replace(node, password=secrets["password"]), secrets["former"])


def describe_secrets(node: LocalNode) -> SecretsState:
    """Return which secrets a node has and uses. Raises ValidationError, OSError."""
    secrets = read_secrets(node.service)
    return {
        "path": node.service.secrets_file,
        "serial": secrets["serial"],
        "revision": secrets["revision"],
        "has_password": bool(secrets["password"]),
        "ca_count": len(secrets["authorities"]),
        "is_ca_used": uses_generated_ca(node.settings, node.config_dir),
        "is_password_used": bool(node.password) and node.password in (secrets["password"], secrets["former"]),
    }
