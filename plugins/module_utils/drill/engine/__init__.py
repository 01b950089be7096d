# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The course of a series of drills, as one state machine. It touches no host, no file and no clock.

``machine.py`` has the table of phases. The action ``drill_step`` carries out its requests, and brings the replies.
"""
