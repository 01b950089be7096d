---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Bring what stands beside the daemon
  when: __heartbeat_trial.prepare | length > 0
  # A running daemon notices nothing of it. All of it may be repeated.
  block:
    - name: Create the group that may ask the daemon
      ansible.builtin.group:
        name: "{{ heartbeat_client_group }}"
        system: true

    - name: Create the user for its helpers
      ansible.builtin.user:
        name: "{{ heartbeat_user }}"
        group: "{{ heartbeat_client_group }}"
        system: true
        create_home: false
        home: /var/lib/heartbeat
        shell: /usr/sbin/nologin
      # a user that exists belongs to a package, and may have running processes
      when: ('user ' ~ heartbeat_user) in __heartbeat_trial.prepare

    - name: Write hbctl, notification hooks and the folders of the daemon
      steadfast.ha.node_files:
        files: "{{ __heartbeat_mine.draft.files }}"
      # shown with the plan
      diff: false

    - name: Write what the hooks read
      ansible.builtin.copy:
        content: "{{ heartbeat_notify_files[__heartbeat_index].content }}"
        dest: "{{ heartbeat_config_dir }}/notify/{{ item }}"
        owner: root
        group: root
        mode: "0600"
      diff: false
      # names only: Ansible prints the items of a loop
      loop: "{{ heartbeat_notify_files | map(attribute='name') | list }}"
      loop_control:
        index_var: __heartbeat_index

    - name: Keep the cluster's services from starting at boot by themselves
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        enabled: false
      loop: "{{ heartbeat_service_units }}"

    - name: Install or remove cl_status and the other tools of Linux-HA
      steadfast.ha.heartbeat_tools:
        state: "{{ __heartbeat_mine.draft.tools.state }}"
        program: "{{ __heartbeat_mine.draft.tools.program }}"
        config_dir: "{{ __heartbeat_mine.draft.tools.config_dir }}"
