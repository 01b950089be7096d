---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A verb, or verify.
- name: Find the clusters of the play
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/sort.yml"

- name: Work on the clusters
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/each_cluster.yml"

- name: End with the result of each cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verdict.yml"
