# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that an adopted cluster can go on with the files that it had before."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from ....host.process import HostError
from ....programs.stored import NewerFormatError
from ....uninstall.record import RECORD_DIR, get_copy_path, parse_record
from . import layout as paths
from .cib.elements import CLOUD_ID_PREFIX, MONITOR_ID_PREFIXES
from .corosync.changes import compare_keys
from .corosync.file import summarize_file


def check_former_files(layout: paths.Layout, read_node_file: Callable[[str], bytes]) -> Iterator[str]:
    """Yield why an adopted cluster could not go on with its former files. It is not stopped for them."""
    try:
        recorded = parse_record(read_node_file(f"{RECORD_DIR}/record.json")).systems["pacemaker"].footprint
    except (HostError, NewerFormatError, KeyError):
        return  # The uninstall on the node reports a record that cannot be read.
    # The uninstall follows the record, and not the variables. Only the footprint of an adoption has these.
    if not recorded.foreign_secrets:
        return
    if recorded.units:
        yield "this cluster was adopted, and then changed without pacemaker_adopted. An uninstall would end it"
    path = paths.get_config_path(layout)
    copy = get_copy_path("pacemaker", path)
    present = summarize_file(read_node_file(path).decode(errors="replace"), "")
    former = summarize_file(read_node_file(copy).decode(errors="replace"), "")
    changed = [key for key in compare_keys(present["keys"], former["keys"]) if not key.startswith("logging.")]
    if present["is_managed"] and changed:
        yield (
            f"{', '.join(changed)} changed since the adoption, so this node might not join again with its former file. "
            f"Declare the nodes and settings of {copy}, and run steadfast.ha.pacemaker first"
        )
    cib = read_node_file(paths.get_cib_path(layout))
    if any(prefix.encode() in cib for prefix in (*MONITOR_ID_PREFIXES, CLOUD_ID_PREFIX)):
        yield (
            "the CIB uses agents of the role. Run the role with pacemaker_link_monitor_enabled=false first, and "
            "without health_checks and cloud_address"
        )
