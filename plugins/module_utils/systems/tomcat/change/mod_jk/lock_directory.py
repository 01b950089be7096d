# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets systemd create the lock directory of Apache at boot.

Debian's apache2ctl creates it in /run/lock, where each user may write. If a user is first, Apache does not start.
"""

from __future__ import annotations

import re

from .....pipeline.rendered_files import add_header, format_mark


def format_tmpfiles(directory: str, envvars: str) -> str:
    """Return the file for tmpfiles.d(5). ``envvars`` is the text of Apache's file that names its user."""
    users = re.findall(r"""(?m)^[ \t]*(?:export\s+)?APACHE_RUN_USER=["']?([\w.-]+)["']?\s*$""", envvars)
    user = users[-1] if users else "www-data"
    return add_header(f"d {directory} 0755 {user} root\n", [format_mark("mod_jk")])
