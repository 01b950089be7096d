# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads whether cloud-init writes /etc/hosts again at each boot.

Source: the module update_etc_hosts, at cloudinit.readthedocs.io/en/latest/reference/modules.html
"""

from __future__ import annotations

import glob
import os
import re

from .files import read_text

#: A later file wins.
_PATTERNS = (
    "etc/cloud/cloud.cfg",
    "etc/cloud/cloud.cfg.d/*.cfg",
    "var/lib/cloud/instance/vendor-cloud-config.txt",
    "var/lib/cloud/instance/cloud-config.txt",
)


def rewrites_hosts_file(root: str = "/") -> bool:
    """Return whether the next boot takes back each change of /etc/hosts."""
    if not os.path.exists(f"{root}/usr/bin/cloud-init") or os.path.exists(f"{root}/etc/cloud/cloud-init.disabled"):
        return False
    paths = [path for pattern in _PATTERNS for path in sorted(glob.glob(f"{root}/{pattern}"))]
    text = "\n".join(read_text(path) for path in paths if os.access(path, os.R_OK))
    settings = re.findall(r"(?m)^manage_etc_hosts:\s*['\"]?(\w+)", text)
    has_module = re.search(r"(?m)^[ \t]*-\s*update[_-]etc[_-]hosts\b", text)
    return bool(has_module and settings and settings[-1].lower() in ("true", "yes", "on", "template"))
