# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisites. Each is a pure function from what is wanted and the state of the node to a Change."""
