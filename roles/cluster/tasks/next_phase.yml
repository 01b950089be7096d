---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Begin the phase {{ __cluster_plan.next_phase }}
  ansible.builtin.set_fact:
    __cluster_phase: "{{ __cluster_plan.next_phase }}"

- name: Run the phase
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/phase.yml"
