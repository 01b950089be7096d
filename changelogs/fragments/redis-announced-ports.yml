---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role redis_cluster - a ``cluster-announce-port`` that leads to another instance is refused, and the health check finds two members with one address.
  - role redis_cluster - a ``bind`` without the announced address is refused. Members with different timeouts or coverage rules get a warning.
