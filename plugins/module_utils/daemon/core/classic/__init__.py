# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The classic dialect: the resource protocol of Linux-HA heartbeat 3.0.6."""
