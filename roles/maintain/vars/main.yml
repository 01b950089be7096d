---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Lists the systems that this role has drained on a node. No cluster can tell such a drain from the operator's own.
__maintain_mark_file: /var/lib/steadfast-maintain
# The exceptions that the systems have made. With STEADFAST_IS_DRAINED, needrestart restarts only these units.
__maintain_needrestart_file: /etc/needrestart/conf.d/steadfast.conf
