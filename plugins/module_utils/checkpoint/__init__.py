# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The former state of a node, which a run saves before its first change and keeps until its last check."""
