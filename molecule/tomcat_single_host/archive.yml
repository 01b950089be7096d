---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Tomcat 9, as in the tutorial, from the upstream archive. No current Debian packages it.

- name: Find the archive of Tomcat 9
  ansible.builtin.import_playbook: fetch_archive.yml

- name: Run both instances from the archive
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars: &nine
    tomcat_archive:
      file: "{{ scenario_archive.path }}"
      checksum: "{{ scenario_archive.checksum }}"
    tomcat_application_files:
      demo: "{{ scenario_javax_dir }}/demo-1.war"
      local: "{{ scenario_javax_dir }}/local.war"
      helloapp: "{{ scenario_javax_dir }}/demo-1.war"

# A session goes from one to the other, and both serve javax.
- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify
  vars: *nine

- name: Check the running version
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Read the version from the journal
      ansible.builtin.command:
        argv:
          - journalctl
          - --unit=steadfast-tomcat@{{ item }}
          - --output=cat
          - --grep=Server version name
          - --lines=1
      loop: [tomcat1, tomcat2]
      register: scenario_journal
      changed_when: false
      failed_when: "'Apache Tomcat/' ~ scenario_archive.version not in scenario_journal.stdout"

- name: Kill one instance
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series:
      - title: One Tomcat 9 of two killed
        fault: process_kill
        target: node1
        options: {unit: steadfast-tomcat@tomcat1.service}
        budgets: {"*": {outage_ms: 1500, errors: 15, wrong: 0, lost_writes: 0, lost_sessions: 0}}

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars: *nine

- name: Try an archive with a wrong checksum
  hosts: tomcat
  tasks:
    - name: Expect a refusal that names the checksum
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "demo-1[.]war has the checksum .* not {{ scenario_archive.checksum.split(':')[1] }}"}
        tomcat_archive:
          file: "{{ scenario_javax_dir }}/demo-1.war"
          checksum: "{{ scenario_archive.checksum }}"

- name: Run both from the package again
  ansible.builtin.import_playbook: steadfast.ha.tomcat
