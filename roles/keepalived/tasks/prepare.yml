---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Bring what stands beside the configuration
  when: __keepalived_trial.prepare | length > 0
  # Nothing here touches a running keepalived. All of it may be repeated.
  block:
    - name: Install keepalived
      ansible.builtin.include_role:
        name: steadfast.ha.cluster
        tasks_from: install
      vars:
        cluster_packages: "{{ [__keepalived_package] + keepalived_packages[1:] }}"
        cluster_os_family: "{{ __keepalived_state.os_family }}"
      when: not __keepalived_trial.is_installed

    - name: Create the group of the user that runs checks
      ansible.builtin.group:
        name: "{{ keepalived_script_user.split() | last }}"
        system: true

    - name: Create the user that runs checks
      ansible.builtin.user:
        name: "{{ keepalived_script_user.split() | first }}"
        group: "{{ keepalived_script_user.split() | last }}"
        system: true
        create_home: false
        home: /nonexistent
        shell: /usr/sbin/nologin
      when: keepalived_script_user.split() | first != 'root'

    - name: Write the check script, units and kernel settings
      steadfast.ha.node_files:
        files: "{{ __keepalived_draft.drafts[inventory_hostname].draft.files }}"
      # shown with the plan
      diff: false

    - name: Apply the kernel settings, and create the folder for notes of checks
      ansible.builtin.command: "{{ item }}"
      loop:
        - sysctl --ignore --load=/etc/sysctl.d/60-steadfast-keepalived.conf
        - systemd-tmpfiles --create /etc/tmpfiles.d/steadfast-keepalived.conf
      changed_when: false

    - name: Have systemd read the units, and start keepalived at boot
      ansible.builtin.systemd_service:
        name: keepalived.service
        enabled: "{{ keepalived_is_enabled }}"
        masked: false
        daemon_reload: true

    - name: Restart services when a check asks for it
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: started
        enabled: true
      loop: "{{ __keepalived_draft.drafts[inventory_hostname].draft.units }}"
