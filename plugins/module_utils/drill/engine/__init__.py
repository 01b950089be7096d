# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state machine of a series of drills. It touches no host, no file and no clock.

``machine.py`` has the table of phases. The action ``drill_step`` executes its requests, and returns the replies.
"""
