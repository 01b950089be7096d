# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""corosync.conf: its parser, its timers, and what a change of it takes."""
