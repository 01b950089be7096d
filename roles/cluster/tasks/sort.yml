---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the keywords of the play
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_keywords.yml"

# Only the hosts whose conditions hold get here, so run_once is safe from now on.
- name: Sort the hosts into their clusters
  steadfast.ha.cluster_scopes:
    entry: "{{ cluster_entry }}"
  register: __cluster_scopes
  run_once: true
