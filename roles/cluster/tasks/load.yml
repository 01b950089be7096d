---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For all nodes together, or for one node in its turn.
- name: Reload systemd without starting the stopped daemon
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: __cluster_files.validation.action == 'write'

- name: Start, restart or reload the daemon
  when: __cluster_files.validation.action not in ['none', 'write']
  block:
    - name: Load the configuration into {{ __cluster_stage.system }}
      ansible.builtin.systemd_service:
        name: "{{ __cluster_host.params.service_name }}"
        enabled: "{{ __cluster_host.params.enabled }}"
        # Also if this run has not written the unit: an interrupted one may have.
        daemon_reload: "{{ __cluster_files.validation.action != 'reload' or not __cluster_files.validation.is_unit_current | default(false) }}"
        # Not "started": systemd may be about to restart a crashed daemon with its old unit.
        state: "{{ (__cluster_files.validation.action == 'reload') | ternary('reloaded', 'restarted') }}"
      throttle: "{{ (__cluster_files.validation.action == 'start' and __cluster_plan.details.starts_in_order | default(false)) | ternary(1, 0) }}"
      register: __cluster_loaded
  rescue:
    - name: Read the log of the daemon
      ansible.builtin.command:
        argv: [journalctl, "--unit={{ __cluster_host.params.service_name }}", --lines=20, --no-pager, --output=cat]
      register: __cluster_journal
      changed_when: false
      failed_when: false

    - name: Fail with the log of the daemon
      ansible.builtin.fail:
        msg: "{{ __cluster_loaded.msg | default('no message') }} End of its log: {{ __cluster_journal.stdout | default('none') }}"
