---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# After an interrupted run and a package upgrade, the next run restarts only the affected Tomcats.

- name: Drain a worker at both balancers
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Drain the worker as the role does
      steadfast.ha.mod_jk_worker:
        names: [app2]
        activation: stopped
        temporary: true

- name: Simulate a run that was interrupted between stop and start
  hosts: app2
  gather_facts: false
  tasks:
    - name: Mark the restart, as a run does
      ansible.builtin.copy:
        dest: /var/lib/steadfast-tomcat/instances/main/.restarting
        content: ""
        mode: "0644"

    - name: Stop Tomcat
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: stopped

- name: Upgrade the packages of another worker
  hosts: app3
  gather_facts: false
  tasks:
    # Debian has only this version. A reinstall also replaces the files in use.
    - name: Reinstall the package
      ansible.builtin.command:
        argv: [apt-get, install, --reinstall, --yes, "libtomcat{{ tomcat_version }}-java"]
      changed_when: true

- name: Record the process ids
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Read the process ids
      ansible.builtin.command: &query
        argv: [systemctl, show, --property=MainPID, --value, steadfast-tomcat@main.service]
      register: scenario_before
      changed_when: false

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Record which Tomcats were restarted
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Read the process ids again
      ansible.builtin.command: *query
      register: scenario_after
      changed_when: false

    - name: Record the process ids before and after the run
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: interrupted
        record_data:
          before: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['scenario_before', 'stdout']))) }}"
          after: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['scenario_after', 'stdout']))) }}"

- name: Check that all workers are active
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Fail if a worker has to be activated
      steadfast.ha.mod_jk_worker:
        names: [app1, app2, app3]
        activation: active
      register: scenario_active
      failed_when: scenario_active is failed or scenario_active is changed

- name: Run the playbook once more
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Check that no Tomcat was restarted
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Fail if a process id has changed
      ansible.builtin.command: *query
      register: scenario_later
      changed_when: false
      failed_when: scenario_later.stdout != scenario_after.stdout
