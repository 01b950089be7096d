# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first import of each module. It lets the node compile the other imports once, and not twice at each call.

The code is kept beside that of steadfast-health. A node without that command keeps none.
"""

from __future__ import annotations

from .health.layout import RUNTIME_DIR
from .programs.bytecode import enable_cache

enable_cache(RUNTIME_DIR)
