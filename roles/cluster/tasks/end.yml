---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Record the result, and release the lock
  steadfast.ha.cluster_result:
  register: __cluster_result
  run_once: true
