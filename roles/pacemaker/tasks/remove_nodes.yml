---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop former members, and set their files aside
  steadfast.ha.pacemaker_step:
    step: reset
    layout: "{{ __pacemaker_layout }}"
  delegate_to: "{{ item }}"
  loop: "{{ __cluster_steps.remove.names }}"
  ignore_unreachable: true
  # Otherwise an unreachable host ends the play here, with success. The next tasks check the result.
  any_errors_fatal: false
  failed_when: false

- name: Remove the secrets from former members
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_secrets.yml
  when: "'remove_secrets' in __cluster_steps"

# A node that Ansible cannot reach may still run.
- name: Wait until the cluster sees the former members as offline
  steadfast.ha.pacemaker_node:
    action: wait_offline
    node: "{{ item }}"
    wait_timeout: 30
  loop: "{{ __cluster_steps.wait_offline.names }}"
  changed_when: false
  when: "'wait_offline' in __cluster_steps"
