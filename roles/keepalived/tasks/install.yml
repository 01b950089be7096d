---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A running daemon notices nothing of this, and each task may be repeated.
- name: Install keepalived
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __keepalived_config.packages + __keepalived_node.check_packages }}"
  when: not __keepalived_node.is_installed

- name: Test the new files again
  ansible.builtin.include_tasks: ../../cluster/tasks/retest.yml
  vars:
    # The first test has listened for other routers with the same id.
    keepalived_listen_seconds: 0
  when: __cluster_plan.retests_after_packages

- name: Install the user and support files
  when: __keepalived_node.missing | length > 0
  block:
    - name: Install the packages that the checks need
      ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
      vars:
        cluster_packages: "{{ __keepalived_node.check_packages }}"
      when: __keepalived_node.check_packages | length > 0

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

    - name: Write the check script, its units and the kernel settings
      steadfast.ha.node_files:
        files: "{{ __keepalived_config.support_files }}"
      # The plan shows the differences.
      diff: false

    - name: Apply the kernel settings, and create the runtime directory of the checks
      ansible.builtin.shell:
        cmd: sysctl --ignore --load={{ keepalived_sysctl_path | quote }} && systemd-tmpfiles --create {{ keepalived_tmpfiles_path | quote }}
      changed_when: false

    - name: Reload systemd, and set whether keepalived starts at boot
      ansible.builtin.systemd_service:
        name: "{{ keepalived_service_name }}.service"
        enabled: "{{ omit if __keepalived_config.is_stopped_by_hand else keepalived_enabled }}"
        masked: "{{ omit if __keepalived_config.is_stopped_by_hand else false }}"
        daemon_reload: true
      # Otherwise the next task reloads systemd.
      when: __keepalived_node.unit_file_state != keepalived_enabled | bool | ternary('enabled', 'disabled') or not __keepalived_config.restart_units

    - name: Enable the units that restart a service when its check asks for that
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: started
        enabled: true
        # To enable a unit, systemctl reloads systemd itself.
        daemon_reload: "{{ item == __keepalived_config.restart_units[0] and not __keepalived_node.has_disabled_units }}"
      loop: "{{ __keepalived_config.restart_units }}"

    - name: Disable the units that restart the services of removed checks
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: stopped
        enabled: false
      loop: "{{ __keepalived_node.obsolete_units }}"
