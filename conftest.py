# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The project's pytest plugins, for tests/ and molecule/."""

pytest_plugins = ["pytest_results", "steadfast_lists"]
