# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Masters, replicas and slots of a cluster.

``discovery``, ``execute``, ``migrate``, ``transfer``, ``report`` and ``reconcile`` use the network. The rest is pure.
"""
