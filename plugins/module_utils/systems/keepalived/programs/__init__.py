# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program steadfast-run. keepalived starts it for each try of a check, so it imports little."""
