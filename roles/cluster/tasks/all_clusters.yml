---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The main run. It takes no lock until a cluster needs a change.
- name: Find the clusters of the play
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/sort.yml"

- name: Read and plan all clusters together
  ansible.builtin.include_tasks: ../../cluster/tasks/plan_all.yml
  when: inventory_hostname in __cluster_scopes.passes.plan

- name: Work on the other clusters
  ansible.builtin.include_tasks: ../../cluster/tasks/each_cluster.yml
  vars:
    __cluster_ended: "{{ __cluster_result.ended | default([]) }}"
  when: inventory_hostname not in __cluster_scopes.passes.plan or inventory_hostname in __cluster_result.due_hosts

- name: End with the result of each cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verdict.yml"
