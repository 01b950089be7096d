---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - role pacemaker - groups and web servers take ``health_checks`` and ``cloud_address``.
  - verify and drill - they ask for the page of a health check. The drill also asks for a URL in ``ha_client_ports``.
