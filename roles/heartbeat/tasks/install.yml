---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A running daemon notices nothing of this, and each task may be repeated.
- name: Install user, support files and tools
  when: __heartbeat_node.missing | length > 0
  block:
    - name: Create the group that may use the control socket
      ansible.builtin.group:
        name: "{{ heartbeat_client_group }}"
        system: true

    - name: Create the user that runs the 'respawn' programs of ha.cf
      ansible.builtin.user:
        name: "{{ heartbeat_user }}"
        group: "{{ heartbeat_client_group }}"
        system: true
        create_home: false
        home: /var/lib/heartbeat
        shell: /usr/sbin/nologin
      # An existing user belongs to a package, and may have running processes.
      when: ('user ' ~ heartbeat_user) in __heartbeat_node.missing

    - name: Write directories, hbctl and notification hooks
      steadfast.ha.node_files:
        files: "{{ __heartbeat_config.support_files + __heartbeat_config.hook_files }}"
      # The plan shows the differences, without secrets.
      diff: false

    - name: Disable the start at boot of the cluster's services
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        enabled: false
      loop: "{{ __heartbeat_node.boot_units }}"

    - name: Install or remove cl_status and the other tools of Linux-HA
      steadfast.ha.heartbeat_step:
        step: tools
        config: "{{ __heartbeat_config.tools }}"
