---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run your tasks
  when: __maintain_settings.tasks_file | length > 0
  block:
    - name: Gather facts for your tasks
      ansible.builtin.setup:

    - name: Include your tasks
      ansible.builtin.include_tasks: "{{ __maintain_settings.tasks_file }}"

- name: Restart those units of the clusters that use a replaced library, if needrestart is installed
  ansible.builtin.command:
    argv: [needrestart, -l, -r, a]
    removes: "{{ __maintain_needrestart_file }}"
  environment:
    STEADFAST_IS_DRAINED: "1"
    DEBIAN_FRONTEND: noninteractive
  register: __maintain_restarts
  changed_when: "'Restarting services' in __maintain_restarts.stdout ~ __maintain_restarts.stderr | default('')"
  when: not maintain_reboot | bool

- name: Reboot the node
  ansible.builtin.reboot:
    msg: Reboot by steadfast.ha.maintain
    reboot_timeout: "{{ maintain_timeout }}"
    # SSH answers before the cluster software has been started.
    test_command: systemctl is-system-running | grep -qE 'running|degraded'
  when: maintain_reboot | bool

- name: Start the cluster software that ran before, and does not start at boot
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: started
  loop: "{{ __maintain_status.systems.values() | map(attribute='disabled_units') | flatten }}"
