# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry point of ``hbctl``."""

from __future__ import annotations

import importlib
import signal
import sys

#: The daemon handles these signals. Until it does, the default action would end the process.
_DEFERRED_SIGNALS = (signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2)


def main(arguments: list[str]) -> int:
    """Run a command, and return its exit code."""
    if arguments[:1] == ["run"]:  # before anything else is loaded, which takes most of the time of a start
        signal.pthread_sigmask(signal.SIG_BLOCK, _DEFERRED_SIGNALS)
    return int(importlib.import_module(".cli.main", __package__).main(arguments))


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
