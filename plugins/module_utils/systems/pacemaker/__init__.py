# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system pacemaker: corosync and Pacemaker. ``system.py`` lists its steps."""
