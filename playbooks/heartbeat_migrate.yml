---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Replaces Linux-HA heartbeat on a running pair with the daemon of this collection, one node at a time. /etc/ha.d stays as it is.
# See the plan first: --check. Return to Linux-HA: -e direction=back. After an interruption, run it again.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'heartbeat') }}"
    __target_has_tags: true
    __target_is_single: true

- name: Migrate the heartbeat pair
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    __cluster_keeps_settings: true
    heartbeat_group: "{{ lookup('steadfast.ha.cluster_group', 'heartbeat') }}"
  pre_tasks:
    - name: Check the direction of the migration (to our daemon, or back to Linux-HA)
      ansible.builtin.import_tasks: tasks/check_variables.yml
      vars:
        playbook_roles: [heartbeat]
        playbook_names: [direction]
  roles:
    - role: steadfast.ha.heartbeat
      vars:
        heartbeat_migration: "{{ __playbook.variables.direction | default('forward') }}"
        heartbeat_members: "{{ ansible_play_hosts_all }}"
