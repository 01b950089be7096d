---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# After a reload, keepalived reports a changed script as good until it has failed `fall` times.

- name: Change a check so that it fails on all nodes
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Run with the wrong check
          playbook: keepalived
          with:
            keepalived_settle_timeout: 3
            keepalived_scripts:
              - {name: chk_nginx, command: /bin/false, interval: 2, fall: 5}
              - {name: chk_haproxy, service: haproxy.service, interval: 1, timeout: 3, fall: 2}
          fails: true
          prints: "TAKEN BACK: the step 'node.: reload.* the check chk_nginx .* fails.* The former state serves again"

- name: Run with the right check again
  ansible.builtin.import_playbook: steadfast.ha.keepalived
