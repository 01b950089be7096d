# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The native dialect: how nodes that all run this daemon choose the holder of each group."""
