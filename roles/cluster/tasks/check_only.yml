---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop if the members of the cluster are not clear
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __cluster_stage.error }}"
  when: __cluster_stage.error | length > 0

- name: Compare the hosts of the batch with their variables
  ansible.builtin.include_tasks: ../../cluster/tasks/compare.yml
  when: __cluster_stage.others | length > 0
