---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The first backup has loaded a wrong check, and keepalived still reports it as good when the next run begins.

- name: Interrupt the change of a check, and run again
  hosts: keepalived
  gather_facts: false
  vars:
    wrong_check:
      keepalived_settle_timeout: 3
      keepalived_scripts:
        - {name: chk_nginx, command: /bin/false, interval: 2, fall: 15}
        - {name: chk_haproxy, service: haproxy.service, interval: 1, timeout: 3, fall: 2}
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Interrupt a run while it waits for the check
          shell: |
            log={{ scenario_proof }}/interrupted.log
            STEADFAST_RUNS= timeout --signal=INT 300 {{ ansible_playbook_python | dirname }}/ansible-playbook steadfast.ha.keepalived \
              {{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | join(' ') }} \
              --extra-vars {{ wrong_check | to_json | quote }} >"$log" 2>&1 &
            until grep -q 'Watch the clients and the nodes' "$log"; do kill -0 $!; sleep 0.2; done
            kill -s INT $!
            ! wait $!
        - name: Run again
          playbook: keepalived
          with: "{{ wrong_check }}"
          fails: true
          prints: "TAKEN BACK: the step 'node.: reload.* the check chk_nginx .* fails.* The former state serves again"

- name: Run with the right check again
  ansible.builtin.import_playbook: steadfast.ha.keepalived
