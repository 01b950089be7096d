# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Programs that the role installs on a node: the guard before a start, and the hand-over of a master."""
