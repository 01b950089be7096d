# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses and checks ha.cf, authkeys and haresources."""

from __future__ import annotations
