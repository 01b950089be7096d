---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop keepalived on former members
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_members.yml
  when: "'remove_members' in __cluster_steps"

- name: Change the nodes
  block:
    - name: Change all nodes at once, if none runs yet or they have to agree
      ansible.builtin.include_tasks: change_all.yml
      when:
        - __cluster_plan.turns | length == 0
        - "'write' in __cluster_plan.phases or 'reload_together' in __cluster_plan.phases"

    - name: Change one node at a time
      ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
      vars:
        cluster_turn_file: change_node.yml
      when: __cluster_plan.turns | length > 0
  always:
    - name: Confirm that the new routes and rules have not cut Ansible off
      ansible.builtin.include_tasks: ../../cluster/tasks/confirm.yml
      vars:
        cluster_timer: "{{ __cluster_steps.stop_timer }}"
        # After a failed turn, the later nodes have set no timer.
        cluster_may_lack_timer: "{{ __cluster_is_watched is defined and __cluster_stop_reason | length > 0 }}"
      when: "'stop_timer' in __cluster_steps"

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
