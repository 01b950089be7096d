---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A new AJP secret while two users write into their sessions. The first run breaks off at the second worker.
- name: Watch a new secret
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: secret}

- name: Change the secret half-way
  hosts: tomcat:mod_jk
  tasks:
    - name: Choose a secret
      ansible.builtin.set_fact:
        scenario_secret: "{{ lookup('ansible.builtin.password', '/dev/null', length=48, chars=['ascii_letters']) }}"
      run_once: true

    - name: Expect a failure
      block:
        - name: Run the role with an archive that the second worker cannot start
          ansible.builtin.include_role:
            name: steadfast.ha.tomcat
          vars:
            tomcat_ajp_secret: &secret "{{ hostvars.app1.scenario_secret }}"
            tomcat_application_files: "{{ {'local': demo_dir ~ '/broken.war'} if inventory_hostname == 'app2' else {} }}"
      rescue:
        - name: Search for the new secret
          ansible.builtin.command: grep --recursive --quiet {{ scenario_secret }} /etc/steadfast-tomcat /etc/apache2/steadfast
          register: scenario_search
          changed_when: false
          failed_when: false

    - name: Record which hosts have the new secret
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: secret_search
        record_data: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['scenario_search', 'rc']))) }}"

- name: Verify the cluster after the way back
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify
  vars: {tomcat_ajp_secret: *secret}

- name: Make the change with the right archive
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars: {tomcat_ajp_secret: *secret}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: secret
    watch_title: A new AJP secret, in two runs
    watch_text: Each worker is drained and restarted, and the balancers get its new secret
    watch_budgets: "{{ scenario_planned }}"
