# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks whether pcs can log in: the password of its user, and its tokens for the other nodes."""

from __future__ import annotations

import ctypes
import ctypes.util
from typing import Optional

from ....host.files import read_text
from ..config.layout import get_pcs_tokens_path
from ..read.cli import Cli
from ..types import Config, NewPassword, Params


def find_new_password(params: Params) -> NewPassword:
    """Return whether this run gives the user of pcs another password."""
    password = params["hacluster_password"]
    if password:
        return "" if verify_password(password, read_password_hash(params["layout"]["user"])) else "declared"
    return "random" if "password" in params["rotates"] else ""


def read_password_hash(user: str) -> str:
    """Return the hash of a user from /etc/shadow, or '' for an unknown user."""
    with open("/etc/shadow", encoding="utf-8") as file:
        return next((line.split(":")[1] for line in file if line.startswith(f"{user}:")), "")


def verify_password(password: str, password_hash: str) -> bool:
    """Return whether a password has this hash. False for a locked user, or if libcrypt is missing."""
    library = ctypes.util.find_library("crypt")
    if not password_hash.startswith("$") or not library:
        return False
    crypt = ctypes.CDLL(library).crypt
    crypt.argtypes = (ctypes.c_char_p, ctypes.c_char_p)
    crypt.restype = ctypes.c_char_p
    return bool((crypt(password.encode(), password_hash.encode()) or b"").decode() == password_hash)


def check_pcs_setup(cli: Cli, config: Config, new_password: NewPassword) -> Optional[str]:
    """Return why pcs has to be set up on this node (a new password, or missing tokens), or None."""
    params = config["params"]
    hosts = config["pcs_hosts"]
    pcsd = config["units"]["pcsd"]
    if new_password == "declared":  # noqa: S105 - a kind, no secret
        return f"the password of {params['layout']['user']} changes"
    if "password" in params["rotates"]:
        return "its tokens and its random password are replaced" if new_password else "its tokens are replaced"
    tokens = "" if config["values"]["reset_reason"] else read_text(get_pcs_tokens_path(params["layout"]))
    is_set_up = pcsd["pid"] and pcsd["is_enabled"] and all(f'"{address}"' in tokens for address in hosts.values())
    # pcs sends its token to whatever listens, and any user can take the port of a pcsd that is down.
    may_ask = is_set_up and set(hosts) <= set(config["values"]["pcsd_nodes"])
    if may_ask and cli.try_output("pcs", "pcsd", "status", *hosts).count(": Online") == len(hosts):
        return None
    return "pcs does not reach all nodes"
