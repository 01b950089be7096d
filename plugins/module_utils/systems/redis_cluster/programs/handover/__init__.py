# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program handover.pyz, which moves masters without Ansible. It runs on the nodes, as the user of the server."""
