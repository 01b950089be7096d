# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis Cluster and Valkey.

The steps of the pipeline are in this directory. ``instance`` reads and changes one server on its node. ``topology``
reads, plans and changes masters, replicas and slots.
"""
