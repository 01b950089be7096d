# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The defaults of a role, so that a request in a test has every key that a real one has."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml

ROLES = Path(__file__).resolve().parents[2] / "roles"


def read_defaults(role: str) -> dict[str, Any]:
    """Return variable name, without the role's prefix -> default."""
    defaults = yaml.safe_load((ROLES / role / "defaults" / "main.yml").read_text(encoding="utf-8"))
    return {name.removeprefix(f"{role}_"): value for name, value in defaults.items()}
