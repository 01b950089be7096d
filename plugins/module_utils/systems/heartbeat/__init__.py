# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the role heartbeat. The daemon itself is in module_utils/daemon, and runs without them."""
