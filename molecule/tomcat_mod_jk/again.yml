---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run after failures must change nothing and restart nothing.
- name: Read the process ids before the run
  hosts: tomcat:mod_jk
  gather_facts: false
  tasks:
    - name: Read the process ids
      ansible.builtin.command: &query
        argv: [systemctl, show, --property=Id, --property=MainPID, "steadfast-tomcat@*.service", "{{ lab_apache }}*.service", "keepalived*.service"]
      register: before
      changed_when: false

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Run the keepalived playbook again
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  # The scenario keepalived does this in every run.
  when: scenario_with_keepalived | default(false)

- name: Record the process ids
  hosts: tomcat:mod_jk
  gather_facts: false
  tasks:
    - name: Read the process ids again
      ansible.builtin.command: *query
      register: after
      changed_when: false

    - name: Record the process ids before and after the run
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: rerun
        record_data:
          before: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['before', 'stdout']))) }}"
          after: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['after', 'stdout']))) }}"
