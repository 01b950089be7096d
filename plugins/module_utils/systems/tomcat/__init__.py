# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tomcat behind Apache with mod_jk: one system with two roles. ``docs/architecture.md`` explains the steps."""
