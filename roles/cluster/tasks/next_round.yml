---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Begin the round {{ __cluster_plan.next_round }}
  ansible.builtin.set_fact:
    __cluster_round: "{{ __cluster_plan.next_round }}"

- name: Run the round
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/round.yml"
