# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first import of each module. It lets the node compile the other imports once, and not twice at each call.

The code is kept beside that of steadfast-health. A node that no run has changed keeps none.
"""

from __future__ import annotations

import os

from .health.layout import RUNTIME_DIR
from .programs.bytecode import enable_cache

enable_cache(RUNTIME_DIR)


def create_directory() -> None:
    """Let the next modules keep their code. Call this before the first change of a node. Raises OSError."""
    os.makedirs(RUNTIME_DIR, mode=0o755, exist_ok=True)
