# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line, for the units of an instance.

handover.pyz stop CONFIG_FILE RUNTIME_DIR UNIT
handover.pyz watch CONFIG_FILE RUNTIME_DIR
handover.pyz crashed CONFIG_FILE DATA_DIR
"""

from __future__ import annotations

import logging
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from .....host.files import read_text
from .....host.systemd import STOP_MARK
from .....pipeline.operations.lock import Lock
from ...config.parser import parse_config
from .crash import wait_for_successor
from .limit import read_stop_limit_s
from .master import ERRORS, LOG, Instance
from .stop import Stop
from .watcher import Watcher


def main(arguments: Sequence[str]) -> None:
    """Run the program."""
    logging.basicConfig(level=logging.INFO, format="%(message)s")
    command, config_file, directory, *unit = arguments
    if command == "crashed":
        wait_for_successor(parse_config(read_text(config_file)), Path(directory))
        return
    instance = Instance(Path(config_file), Path(directory))
    if command == "watch":
        _watch(instance, Path(sys.argv[0]))
    else:
        limit_s = read_stop_limit_s(unit[0], instance.runtime_dir / "known.service")
        prepare_stop(instance, Path(STOP_MARK + unit[0]), limit_s)


def prepare_stop(instance: Instance, stop_mark: Path, limit_s: float) -> None:
    """Hand over, unless a run stops the instance: its plan has decided which masters move. No error keeps a stop."""
    try:
        if not (stop_mark.exists() and stop_mark.stat().st_mtime > instance.started_file.stat().st_mtime):
            Stop(instance, limit_s).run()
    except ERRORS as error:
        LOG.warning("The instance stops without a hand-over: %s", error)


def _watch(instance: Instance, program: Path) -> None:
    """Return when a run has replaced the program. systemd then starts the new one."""
    version = program.stat().st_mtime_ns
    watcher = None
    last_error = ""
    while program.stat().st_mtime_ns == version:
        try:
            written = instance.config_file.stat().st_mtime_ns
            with instance.connect() as client:
                watcher = watcher or Watcher(instance, Lock("redis_cluster", "", "").path)
                # The other members get the password of this connection, so a new one needs a new login.
                while (program.stat().st_mtime_ns, instance.config_file.stat().st_mtime_ns) == (version, written):
                    watcher.check(client, time.monotonic())
                    last_error = ""
                    time.sleep(1)
        except ERRORS as error:
            if str(error) != last_error:
                LOG.warning("The check has failed, and is repeated each second: %s", error)
            last_error = str(error)
            time.sleep(1)
