# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints machine, kernel and versions as JSON, to be stored with measurements."""

from __future__ import annotations

import json
import os
import platform
import re
import sys
from importlib import metadata
from pathlib import Path


def read_processor_name() -> str:
    """Return the processor's name, as the kernel has it."""
    match = re.search(r"^model name\s*:\s*(.+)$", Path("/proc/cpuinfo").read_text(encoding="utf-8"), re.MULTILINE)
    return match.group(1).strip() if match else platform.machine()


def read_memory_gib() -> int:
    """Return the machine's memory, rounded to GiB."""
    return round(os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30)


def read_version() -> str:
    """Return the collection's version, from galaxy.yml."""
    text = Path(__file__, "../../../galaxy.yml").resolve().read_text(encoding="utf-8")
    match = re.search(r"^version:\s*(\S+)", text, re.MULTILINE)
    return match.group(1) if match else "unknown"


def collect_facts() -> dict[str, str]:
    """Return all facts as text."""
    return {
        "machine": f"{os.cpu_count()} x {read_processor_name()}, {read_memory_gib()} GiB",
        "kernel": platform.release(),
        "load before": f"{os.getloadavg()[0]:.1f}",
        "steadfast.ha": read_version(),
        "ansible-core": metadata.version("ansible-core"),
        "python of the controller": platform.python_version(),
    }


if __name__ == "__main__":
    json.dump(collect_facts(), sys.stdout)
