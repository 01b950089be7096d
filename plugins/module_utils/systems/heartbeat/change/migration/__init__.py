# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The migration of a pair from Linux-HA heartbeat to our daemon, and back."""
