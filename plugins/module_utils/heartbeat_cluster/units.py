# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The units of daemon and metrics."""

from __future__ import annotations

UNIT, METRICS = "/etc/systemd/system/heartbeat.service", "/etc/systemd/system/heartbeat-metrics.service"
