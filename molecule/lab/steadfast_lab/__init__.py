# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What only the tests need of the lab: its command line, archives, and the client of the fork server.

The lab itself ships with the collection, in ``plugins/plugin_utils/lab``.
"""
