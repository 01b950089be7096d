---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A running daemon notices nothing of this, and each task may be repeated.
- name: Install keepalived
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __cluster_steps.packages.packages }}"
  when: "'packages' in __cluster_steps"

- name: Test the new files again
  ansible.builtin.include_tasks: ../../cluster/tasks/retest.yml
  vars:
    # The first test has listened for other routers with the same id.
    keepalived_listen_seconds: 0
  when: __cluster_plan.retests_after_packages

# In the plan: install support files.
- name: Install the user and support files
  when: "'support_files' in __cluster_steps"
  block:
    - name: Install the packages that the checks need
      ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
      vars:
        cluster_packages: "{{ __cluster_steps.check_packages.packages }}"
      when: "'check_packages' in __cluster_steps"

    - name: Create the group of the user that runs checks
      ansible.builtin.group:
        name: "{{ __cluster_steps.support_files.group }}"
        system: true

    - name: Create the user that runs checks
      ansible.builtin.user:
        name: "{{ __keepalived_config.user }}"
        group: "{{ __cluster_steps.support_files.group }}"
        system: true
        create_home: false
        home: /nonexistent
        shell: /usr/sbin/nologin
      when: "'user' in __cluster_steps"

    - name: Write the check script, its units and the kernel settings
      steadfast.ha.node_files:
        files: "{{ __keepalived_config.support_files }}"
      # The plan shows the differences.
      diff: false

    - name: Apply the kernel settings, and create the runtime directory of the checks
      ansible.builtin.shell:
        cmd: >-
          sysctl --ignore --load={{ __cluster_steps.support_files.sysctl_path | quote }}
          && systemd-tmpfiles --create {{ __cluster_steps.support_files.tmpfiles_path | quote }}
      changed_when: false

    - name: Reload systemd, and set whether keepalived starts at boot
      ansible.builtin.systemd_service:
        name: "{{ __keepalived_config.service_name }}.service"
        enabled: "{{ omit if __keepalived_config.is_stopped_by_hand else __keepalived_config.enabled }}"
        masked: "{{ omit if __keepalived_config.is_stopped_by_hand else false }}"
        daemon_reload: true
      when: "'start_at_boot' in __cluster_steps"

    - name: Enable the units that restart a service when its check asks for that
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: started
        enabled: true
        # To enable a unit, systemctl reloads systemd itself.
        daemon_reload: "{{ item == __keepalived_config.restart_units[0] and not __cluster_steps.support_files.has_disabled_units }}"
      loop: "{{ __keepalived_config.restart_units }}"

    - name: Disable the units that restart the services of removed checks
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: stopped
        enabled: false
      loop: "{{ __cluster_steps.support_files.obsolete_units }}"

# A check that began before the new steadfast-run was written loads a module from the former zipapp after its command has run.
- name: Wait until no check uses the former program
  ansible.builtin.wait_for:
    timeout: "{{ __cluster_steps.leftovers.wait_s }}"
  when: "'leftovers' in __cluster_steps"

- name: Remove the former program of the checks
  steadfast.ha.node_files:
    files:
      - {path: "{{ __cluster_steps.leftovers.paths }}", state: absent}
  diff: false
  when: "'leftovers' in __cluster_steps"
