# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verb uninstall of all systems. A run records what a node had before, and the verb returns the node to that."""
