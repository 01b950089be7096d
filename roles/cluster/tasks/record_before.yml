---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Record what the node has now, for an uninstall
  steadfast.ha.cluster_record:
    system: "{{ cluster_system }}"
    footprint: "{{ __cluster_plan.footprints[inventory_hostname] }}"
