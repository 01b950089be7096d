---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A running daemon notices nothing of this, and each task may be repeated.
# In the plan: install support files.
- name: Install user, support files and tools
  when: "'support_files' in __cluster_steps"
  block:
    - name: Create the group that may use the control socket
      ansible.builtin.group:
        name: "{{ __heartbeat_config.group }}"
        system: true

    - name: Create the user that runs the 'respawn' programs of ha.cf
      ansible.builtin.user:
        name: "{{ __heartbeat_config.user }}"
        group: "{{ __heartbeat_config.group }}"
        system: true
        create_home: false
        home: /var/lib/heartbeat
        shell: /usr/sbin/nologin
      when: "'user' in __cluster_steps"

    - name: Write directories, hbctl and notification hooks
      steadfast.ha.node_files:
        files: "{{ __heartbeat_config.support_files + __heartbeat_config.hook_files }}"
      # The plan shows the differences, without secrets.
      diff: false

    - name: Disable the start at boot of the cluster's services
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        enabled: false
      loop: "{{ __cluster_steps.support_files.boot_units }}"

    - name: Install or remove cl_status and the other tools of Linux-HA
      steadfast.ha.heartbeat_step:
        step: tools
        config: "{{ __heartbeat_config.tools }}"
