---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Record what the node has now, for an uninstall
  steadfast.ha.cluster_uninstall:
    system: "{{ cluster_system }}"
    step: record
    footprint: "{{ __cluster_plan.footprints[inventory_hostname] }}"
