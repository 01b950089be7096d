# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The worker process and its jobs: hooks, respawn clients, log files and loading the configuration."""
