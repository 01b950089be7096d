---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - role keepalived - new variables ``keepalived_binary`` and ``keepalived_runtime_dir``.
  - role tomcat - new variable ``tomcat_unit_dir``.
