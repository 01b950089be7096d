# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans and changes masters, replicas and slots. The planner is pure; ``reconcile`` and ``execute`` are not."""
