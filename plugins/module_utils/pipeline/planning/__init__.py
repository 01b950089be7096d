# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the plans of all systems share: the policy for findings, refusals, and common gates."""
