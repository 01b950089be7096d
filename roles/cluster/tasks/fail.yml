---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop with an error
  steadfast.ha.cluster_stop:
    msg: "{{ cluster_error }}"
