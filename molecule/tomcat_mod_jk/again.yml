---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run after failures must change nothing and restart nothing. The tests check its changes.
- name: Record the process ids
  hosts: tomcat:mod_jk
  gather_facts: false
  tasks:
    - name: Read the process ids
      ansible.builtin.command: &query
        argv: [systemctl, show, --property=Id, --property=MainPID, "steadfast-tomcat@*.service", "apache2*.service", "keepalived*.service"]
      register: before
      changed_when: false

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Run the keepalived playbook again
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  # The scenario keepalived does this in every run.
  when: scenario_with_keepalived | default(false)

- name: Compare the process ids
  hosts: tomcat:mod_jk
  gather_facts: false
  tasks:
    - name: Read the process ids again
      ansible.builtin.command: *query
      register: after
      changed_when: false

    - name: Fail if anything was restarted
      ansible.builtin.assert:
        that:
          # systemd lists the units in any order.
          - after.stdout.split('\n\n') | sort == before.stdout.split('\n\n') | sort
          - before.stdout is search('MainPID=[1-9]')
        fail_msg: "{{ before.stdout_lines }} became {{ after.stdout_lines }}"
        quiet: true
