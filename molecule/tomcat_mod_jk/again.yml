---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run after failures changes nothing and restarts nothing; the verify that follows looks at what it changed.
- name: Note which processes serve
  hosts: tomcat:mod_jk
  gather_facts: false
  tasks:
    - name: Ask systemd
      ansible.builtin.command: &ask
        argv: [systemctl, show, --property=Id, --property=MainPID, "steadfast-tomcat@*.service", "apache2*.service", "keepalived*.service"]
      register: before
      changed_when: false

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Run that of the shared address again
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  # The scenario keepalived does this in every run.
  when: scenario_with_keepalived | default(false)

- name: Compare
  hosts: tomcat:mod_jk
  gather_facts: false
  tasks:
    - name: Ask systemd again
      ansible.builtin.command: *ask
      register: after
      changed_when: false

    - name: Fail if anything was restarted
      ansible.builtin.assert:
        that:
          # systemd tells of them in no order
          - after.stdout.split('\n\n') | sort == before.stdout.split('\n\n') | sort
          - before.stdout is search('MainPID=[1-9]')
        fail_msg: "{{ before.stdout_lines }} became {{ after.stdout_lines }}"
        quiet: true
