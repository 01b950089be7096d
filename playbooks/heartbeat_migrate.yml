---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Replaces Linux-HA heartbeat on a running pair with the daemon of this collection, one node at a time. /etc/ha.d stays as it is.
# See the plan first: --check. Return to Linux-HA: -e direction=back. After an interruption, run it again.
- name: Migrate the heartbeat pair
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('heartbeat') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  pre_tasks:
    - name: Validate the direction of the migration (to our daemon, or back to Linux-HA)
      steadfast.ha.cluster_stop:
        msg: >-
          direction is '{{ direction }}'. Use -e direction=back to return to Linux-HA heartbeat, or leave it out to migrate.
          Nothing was changed.
      when: direction | default('forward') not in ['forward', 'back']
  roles:
    - role: steadfast.ha.heartbeat
      vars:
        heartbeat_migration: "{{ direction | default('forward') }}"
        heartbeat_members: "{{ ansible_play_hosts_all }}"
