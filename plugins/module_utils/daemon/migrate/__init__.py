# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Converts heartbeat's configuration files into variables of the role pacemaker."""
