---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A single Tomcat gets peers. They start first. Then the serving Tomcat restarts with the new member list.

- name: Shrink to one worker
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    target: app1
    tomcat_members: [app1]

# Until then, the last Tomcat keeps its former member list.
- name: Restart the worker that stays
  hosts: app1
  gather_facts: false
  tasks:
    - name: Agree to the interruption
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      vars:
        step:
          name: Restart the only Tomcat
          playbook: tomcat_restart
          with:
            target: app1
            tomcat_members: [app1]
            ha_confirm: true
            ha_accept: ["restart-without-spare:app1/main", "not-distributable:/local"]

- name: Reset the other workers
  hosts: app2:app3
  gather_facts: false
  tasks:
    - name: Remove the Tomcat instance
      ansible.builtin.include_tasks: tasks/reset_worker.yml

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify
  vars:
    target: app1
    tomcat_members: [app1]

- name: Add the other workers
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify

- name: Record the order of the starts
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Read the start time from the clock that all machines share
      ansible.builtin.command:
        argv: [systemctl, show, --property=ActiveEnterTimestampMonotonic, --value, steadfast-tomcat@main.service]
      register: scenario_since
      changed_when: false

    - name: Record the start times
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: start_times
        record_data: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['scenario_since', 'stdout']))) }}"
