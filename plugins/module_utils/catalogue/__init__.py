# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Facts, rules and findings: what plan, verify, check-up and drills have in common."""
