# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the cluster from starting on a node that went down as the primary of a PostgreSQL under the agent pgsqlms.

Pacemaker would promote the old data again, or fail to stop it and have the node fenced after each boot.
A clean stop of Pacemaker demotes the primary first, so it never leaves such data.

Prints the reason, and exits with 1. The unit gives its name as the argument. Without one, nothing is written.
"""

from __future__ import annotations

import os
import struct
import sys
import time
from pathlib import Path
from xml.etree import ElementTree

# The role writes pacemaker_cib_dir into this file.
CIB_DIR_FILE = Path("/usr/lib/ocf/lib/steadfast/cib-dir")
# Exists once Pacemaker was let start in this boot. It may then restart under a primary that runs.
PERMIT = Path("/run/steadfast-pacemaker-may-start")
# DBState in pg_control.h: shut down, shutting down, in crash recovery, in production
PRIMARY_STATES = (1, 3, 4, 6)
STATE_OFFSET = 16


def read_cib() -> ElementTree.Element:
    """Return the CIB, or its newest backup, as Pacemaker does after a crash has damaged the file."""
    directory = Path(CIB_DIR_FILE.read_text("utf-8").strip())
    backups = sorted(directory.glob("cib-*.raw"), key=lambda path: path.lstat().st_mtime, reverse=True)
    for path in (directory / "cib.xml", *backups):
        try:
            return ElementTree.parse(path).getroot()
        except (OSError, ElementTree.ParseError):
            continue
    return ElementTree.Element("cib")


def is_primary(directory: str) -> bool:
    """Return whether a data directory is that of a primary."""
    # A new copy has the state of its source until it has been started.
    if os.path.exists(f"{directory}/backup_label"):
        return False
    try:
        descriptor = os.open(f"{directory}/global/pg_control", os.O_RDONLY | os.O_NONBLOCK | os.O_NOFOLLOW)
        return struct.unpack("i", os.pread(descriptor, 4, STATE_OFFSET))[0] in PRIMARY_STATES
    except (OSError, struct.error):
        return False


def find_former_primary() -> str:
    """Return the resource that must not start here, or ''."""
    cib = read_cib()
    if PERMIT.exists() or len(cib.findall("configuration/nodes/node")) < 2:
        return ""
    for primitive in cib.findall("configuration/resources//primitive[@type='pgsqlms']"):
        options = {pair.get("name"): pair.get("value") for pair in primitive.findall("instance_attributes/nvpair")}
        directory = options.get("datadir") or options.get("pgdata") or "/var/lib/pgsql/data"
        if is_primary(directory):
            return f"{primitive.get('id')} ({directory})"
    return ""


def main(units: list[str]) -> int:
    """Return 1 if the units must not start."""
    database = find_former_primary()
    if database:
        sys.stdout.write(
            f"Pacemaker stays stopped, because this node went down as the primary of {database}. "
            "Rebuild it as a standby, and run steadfast.ha.pacemaker. For that, and if no other node was promoted, "
            "see docs/examples/postgresql.md\n"
        )
    for unit in units:
        # A mark that is newer than the last start tells a run that no operator has stopped the unit.
        mark = Path(f"/run/steadfast-stopped-{unit}")
        (mark if database else PERMIT).touch()
        if mark.exists():
            # systemd logs a refused start like any other, after this program has ended.
            seconds = time.time() + 3600 if database else 0
            os.utime(mark, (seconds, seconds))
    return 1 if database else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
