# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""SBD: a node resets itself by its watchdog, if it has lost the cluster or finds a message on a shared disk."""
