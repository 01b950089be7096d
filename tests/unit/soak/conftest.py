# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of `make soak` that decide: which operations a seed gives, and what counts as healthy."""

from __future__ import annotations

import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path.extend([str(TESTS / "soak"), str(TESTS / "integration")])
