# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One package for each system. The table of all systems is in plugin_utils/systems.py."""
