---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - each playbook ``*_verify`` fails when the inventory has no hosts to check. Those of four systems ended as if all were well.
