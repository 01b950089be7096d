---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# All nodes finish a task before the next begins. So no node is fenced, and no former daemon starts beside one of ours.
- name: Disable the start at boot, and prepare the cluster for its stop
  steadfast.ha.cluster_uninstall:
    system: "{{ __cluster_stage.system }}"
    step: prepare
    footprint: &footprint "{{ __cluster_steps.uninstall.footprint }}"
    delete_data: &delete_data "{{ __cluster_steps.uninstall.delete_data }}"

- name: Stop the units and remove the VIPs that the plan names, if any
  steadfast.ha.cluster_uninstall:
    system: "{{ __cluster_stage.system }}"
    step: stop
    footprint: *footprint
    delete_data: *delete_data

- name: Remove what the roles have brought, and restore what they have replaced
  steadfast.ha.cluster_uninstall:
    system: "{{ __cluster_stage.system }}"
    step: remove
    footprint: *footprint
    delete_data: *delete_data
