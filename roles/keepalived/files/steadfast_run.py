# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts the program in steadfast-run.2.pyz. keepalived may hand a file that is no plain script to a shell.

If a module that is imported here gets another name, raise the number, also in ``ZIPAPP_SUFFIX``. keepalived starts
this file at any time of an upgrade, so each version of it needs the zipapp that fits.
"""

from __future__ import annotations

import gc
import sys

if __name__ == "__main__":
    sys.path.insert(0, f"{__file__}.2.pyz")
    from module_utils.programs.bytecode import enable_cache

    enable_cache("/run/steadfast-vrrp")
    from module_utils.systems.keepalived.programs.program import main

    gc.freeze()  # Otherwise Python searches all modules for garbage when it ends.
    sys.exit(main(sys.argv[1:]))
