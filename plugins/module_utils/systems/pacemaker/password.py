# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares a password with that of a system user."""

from __future__ import annotations

import ctypes
import ctypes.util


def stored(user: str) -> str:
    """Return what /etc/shadow has for a user, '' for none."""
    with open("/etc/shadow", encoding="utf-8") as file:
        for line in file:
            fields = line.split(":")
            if fields[0] == user:
                return fields[1]
    return ""


def is_right(password: str, hashed: str) -> bool:
    """Return whether a password has this hash; false for a locked user, or where there is no crypt to ask."""
    library = ctypes.util.find_library("crypt")
    if not hashed.startswith("$") or not library:
        return False
    crypt = ctypes.CDLL(library).crypt
    crypt.argtypes, crypt.restype = (ctypes.c_char_p, ctypes.c_char_p), ctypes.c_char_p
    return bool((crypt(password.encode(), hashed.encode()) or b"").decode() == hashed)
