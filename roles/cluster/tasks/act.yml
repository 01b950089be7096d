---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For all nodes together, or for one node in the role rolling.
- name: Write the files of the daemon
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/write.yml"
  when: __cluster_action != 'none'

- name: Load the configuration, or say why that fails
  when: __cluster_action != 'none'
  block:
    - name: Load the configuration into {{ cluster_system }}
      ansible.builtin.systemd_service:
        name: "{{ cluster_system }}.service"
        enabled: "{{ __cluster_is_enabled }}"
        # always: an interrupted run may have written the unit
        daemon_reload: true
        # not "started": systemd may be about to start a crashed daemon again with its old unit
        state: "{{ (__cluster_action == 'reload') | ternary('reloaded', 'restarted') }}"
      throttle: "{{ (__cluster_action == 'start' and __cluster_plan.starts_in_order) | ternary(1, 0) }}"
      register: __cluster_loaded
  rescue:
    - name: Read the log of the daemon
      ansible.builtin.command:
        argv: [journalctl, "--unit={{ cluster_system }}.service", --lines=20, --no-pager, --output=cat]
      register: __cluster_journal
      changed_when: false
      failed_when: false

    - name: Say why the daemon does not run
      ansible.builtin.fail:
        msg: "{{ __cluster_loaded.msg | default('no message') }} End of its log: {{ __cluster_journal.stdout | default('none') }}"
