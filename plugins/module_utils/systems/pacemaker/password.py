# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares a password with that of a system user."""

from __future__ import annotations

import ctypes
import ctypes.util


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
    crypt.argtypes, crypt.restype = (ctypes.c_char_p, ctypes.c_char_p), ctypes.c_char_p
    return bool((crypt(password.encode(), password_hash.encode()) or b"").decode() == password_hash)
