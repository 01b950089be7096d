# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command steadfast-health: each node judges itself by the rules of verify. See docs/systems/monitoring.md."""
