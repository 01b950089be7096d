# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of pacemaker. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import Change, HarmfulChange, WrongValues

HARMFUL: list[HarmfulChange] = []
RIGHT: list[Change] = []
WRONG_VALUES: WrongValues = {}
