# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry point of ``hbctl``. The package is called ``daemon`` in a checkout and ``heartbeat`` in the zipapp.

Galaxy refuses a file that is called ``__main__.py``. The zipapp has a copy of this one under that name.
"""

from __future__ import annotations

import importlib
import signal
import sys

#: The daemon handles these signals. Until it does, the default action would end the process.
_DEFERRED_SIGNALS = (signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2)

if __name__ == "__main__":
    if sys.argv[1:2] == ["run"]:  # before anything else is loaded, which takes most of the time of a start
        signal.pthread_sigmask(signal.SIG_BLOCK, _DEFERRED_SIGNALS)
    raise SystemExit(importlib.import_module(".cli.main", __package__).main())
