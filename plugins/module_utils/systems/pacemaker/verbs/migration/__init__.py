# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The migration from heartbeat to Pacemaker on the same nodes, and back. ``plan`` decides, ``steps`` acts."""
