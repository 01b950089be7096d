# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the pcs that is unpacked in the directory ``$UNPACKED``, with Debian's Python and the programs on the path."""

from __future__ import annotations

import os
import shutil
import sys
from pathlib import Path

from pcs import settings

usr = Path(os.environ["UNPACKED"], "usr")
tools = Path(str(shutil.which("cibadmin"))).parent
for name, value in list(vars(settings).items()):
    if isinstance(value, str) and value.startswith("/usr/sbin"):
        setattr(settings, name, value.replace("/usr/sbin", str(tools)))
    elif isinstance(value, str) and value.startswith("/usr/lib/pacemaker"):
        setattr(settings, name, f"{usr.parent}{value}")
settings.pcs_data_dir = str(usr / "share/pcs/data")
settings.pacemaker_api_result_schema = str(tools.parent / "share/pacemaker/api/api-result.rng")
settings.crm_resource_binary = os.environ["SHOW_METADATA"]

from pcs.lib.external import CommandRunner  # noqa: E402 # It has to see the settings.

# pcs gives its programs an empty environment.
start = CommandRunner.__init__
kept = {name: os.environ[name] for name in ("LD_LIBRARY_PATH", "PCMK_schema_directory", "PATH")}
CommandRunner.__init__ = lambda self, log, reports, variables=None: start(
    self, log, reports, {**kept, **(variables or {})}
)

from pcs.app import main  # noqa: E402 # the same

main(sys.argv[1:])
