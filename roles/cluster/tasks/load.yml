---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For all nodes together, or for one node in its turn.
- name: Reload systemd without starting the stopped daemon
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: "'read_unit' in __cluster_steps"

# In the plan: start; restart; reload.
- name: Start, restart or reload the daemon
  when: "'load' in __cluster_steps"
  block:
    - name: Load the configuration into {{ __cluster_stage.system }}
      ansible.builtin.systemd_service:
        name: "{{ __cluster_steps.load.service_name }}"
        enabled: "{{ __cluster_steps.load.enabled }}"
        daemon_reload: "{{ __cluster_steps.load.daemon_reload }}"
        state: "{{ __cluster_steps.load.state }}"
      # Ansible reads this before the condition.
      throttle: "{{ __cluster_steps.load.throttle | default(0) }}"
      register: __cluster_loaded
  rescue:
    - name: Read the log of the daemon
      ansible.builtin.command:
        argv: [journalctl, "--unit={{ __cluster_steps.load.service_name }}", --lines=20, --no-pager, --output=cat]
      register: __cluster_journal
      changed_when: false
      failed_when: false
      # The last message of a way back has the log, too.
      when: __cluster_is_watched is undefined

    - name: Fail with the log of the daemon
      ansible.builtin.fail:
        msg: >-
          {{ __cluster_loaded.msg | default('no message') | trim }}
          {{- ' End of its log: ' ~ __cluster_journal.stdout if __cluster_journal.stdout is defined else '' }}
