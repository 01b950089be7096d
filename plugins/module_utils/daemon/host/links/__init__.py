# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends and receives heartbeats: UDP, serial lines and ping nodes."""
