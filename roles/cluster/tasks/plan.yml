---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Lock the cluster, unless the run changes nothing
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/take_lock.yml"
  vars:
    cluster_locked: "{{ __cluster_stage }}"

- name: Read the cluster, and plan
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/make_plan.yml"
