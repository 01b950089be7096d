---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What an interrupted run leaves, and what an upgrade of packages leaves: the next run sees to both, and to nothing else.

- name: Drain a worker at both balancers
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Drain it, as a run does
      steadfast.ha.mod_jk_worker:
        names: [app2]
        activation: stopped
        temporary: true

- name: End between a stop and the start that follows
  hosts: app2
  gather_facts: false
  tasks:
    - name: Mark the restart, as a run does
      ansible.builtin.copy:
        dest: /var/lib/steadfast-tomcat/instances/main/.restarting
        content: ""
        mode: "0644"

    - name: Stop it
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: stopped

- name: Upgrade the packages of another one
  hosts: app3
  gather_facts: false
  tasks:
    # the same version, since the archive has no other: what runs is replaced all the same
    - name: Put the package in place again
      ansible.builtin.command:
        argv: [apt-get, install, --reinstall, --yes, "libtomcat{{ tomcat_version }}-java"]
      changed_when: true

- name: Note which processes serve
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Ask systemd
      ansible.builtin.command: &ask
        argv: [systemctl, show, --property=MainPID, --value, steadfast-tomcat@main.service]
      register: scenario_before
      changed_when: false

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: See what it did
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Ask systemd again
      ansible.builtin.command: *ask
      register: scenario_after
      changed_when: false

    - name: Fail unless one was started, one restarted, and one left alone
      ansible.builtin.assert:
        that:
          - (scenario_before.stdout == '0') == (inventory_hostname == 'app2')
          - scenario_after.stdout != '0'
          - (scenario_after.stdout == scenario_before.stdout) == (inventory_hostname == 'app1')
        fail_msg: "{{ scenario_before.stdout }} became {{ scenario_after.stdout }}"
        quiet: true

- name: See that all are served to
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Send everybody to all workers
      steadfast.ha.mod_jk_worker:
        names: [app1, app2, app3]
        activation: active
      register: scenario_active
      failed_when: scenario_active is failed or scenario_active is changed

- name: Run it once more
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: See that it is over
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Ask systemd a third time
      ansible.builtin.command: *ask
      register: scenario_later
      changed_when: false
      failed_when: scenario_later.stdout != scenario_after.stdout
