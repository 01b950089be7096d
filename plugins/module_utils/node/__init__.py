# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the role node, which provides the prerequisites of a cluster: network, names, time, disks and more."""
