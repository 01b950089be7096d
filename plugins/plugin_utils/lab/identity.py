# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which checkout this is, and the names that follow from it.

Two checkouts on one machine, and two labs of one checkout, never share a name: every name carries a short hash of
the checkout's real path.
"""

from __future__ import annotations

import hashlib
import os
import re
from dataclasses import dataclass
from pathlib import Path

PREFIX = "steadfast"
LAB_NAME = re.compile(r"[a-z]([a-z0-9_-]{0,29}[a-z0-9])?")
CHECKOUT_LABEL = "org.steadfast.checkout"
LAB_LABEL = "org.steadfast.lab"
#: The top of the collection that this code runs from: a checkout, or an installation.
COLLECTION = Path(__file__).resolve().parents[3]
#: In place of a checkout, for the labs of all installations. ansible-galaxy may replace their directories at any time.
INSTALLED_ROOT = Path("/var/lib/steadfast-rehearsal")


def find_checkout_root() -> Path:
    """Return the directory below which labs keep their state. `STEADFAST_ROOT` overrides it."""
    if override := os.environ.get("STEADFAST_ROOT"):
        return Path(override).resolve()
    return INSTALLED_ROOT if (COLLECTION / "MANIFEST.json").exists() else COLLECTION


def hash_checkout(root: Path) -> str:
    """Return six hex digits that stand for the checkout's path."""
    return hashlib.sha256(str(root.resolve()).encode()).hexdigest()[:6]


def get_cache_directory() -> Path:
    """Return the directory for what all checkouts of one user share (packages, locks)."""
    base = os.environ.get("XDG_CACHE_HOME") or os.path.join(os.path.expanduser("~"), ".cache")
    return Path(base) / "steadfast-ha"


@dataclass(frozen=True)
class Identity:
    """The names of one lab."""

    root: Path
    lab: str

    @property
    def checkout(self) -> str:
        """Six hex digits of the checkout's path."""
        return hash_checkout(self.root)

    @property
    def stem(self) -> str:
        """Prefix of the names of the lab's containers and namespace."""
        return f"{PREFIX}-{self.checkout}-{self.lab}"

    @property
    def netns(self) -> str:
        """Network namespace that holds the lab's bridges and cables."""
        return self.stem

    def container(self, node: str) -> str:
        """Return the container name of a node. It is unique, because lab and node names contain no dot."""
        return f"{self.stem}.{node}"

    @property
    def directory(self) -> Path:
        """Where the lab keeps its state: `build/lab/<lab>/`."""
        return self.root / "build" / "lab" / self.lab
