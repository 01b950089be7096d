---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For the roles node, maintain and drill. cluster_locked has the keys system and hosts.
- name: Lock the cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/take_lock.yml"

- name: Stop if another run holds the lock
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __cluster_lock.results | map(attribute='error') | select | first | default('') }}"
  when: cluster_error | length > 0
