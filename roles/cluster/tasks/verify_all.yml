---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Verify the clusters
  vars:
    __cluster_pass: verify
    __cluster_stage: "{{ __cluster_scopes.stages[__cluster_scopes.passes.verify[inventory_hostname]] }}"
  block:
    - name: Run the checks of the system
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/check_cluster.yml"

    - name: Record that the host has passed
      ansible.builtin.set_fact:
        __cluster_verified: "{{ __cluster_scopes.salt }}"

    - name: Report the result
      ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/result.yml"
