---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the drills, and runs the playbook again.

- name: Break one Tomcat of two
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Try a server.xml whose route no worker has
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Expect a refusal that names host, file and line
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "node1:tomcat1: server[.]xml:6 [(]rendered from my-server[.]xml[.]j2[)]: jvmRoute is worker1-typo"}
        scenario_system: mod_jk
        tomcat_cluster_enabled: false
        tomcat_config_template: my-server.xml.j2
        scenario_route_suffix: -typo

# The tutorial's own proof, with the user's own files: a template for server.xml, and a plain workers.properties.
- name: Disable session replication
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    tomcat_config_template: my-server.xml.j2
    mod_jk_workers_template: my-workers.properties
    tomcat_ajp_secret: secret-of-the-tutorial
    tomcat_cluster_enabled: false
    # A plain file cannot give the new secret to one Tomcat at a time, so both restart at once.
    scenario_accepted: [replication-changes, not-sticky, no-probing, "files-do-not-fit:secret"]

- name: Reload a page
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Check that the session is lost between the workers
      steadfast.ha.mod_jk_session:
        url: http://127.0.0.1/demo/test.jsp
        sticky: false
        requests: 6
      register: scenario_requests
      failed_when: scenario_requests is not failed or scenario_requests.sessions | unique | length < 2

    - name: Check the header that only the user's server.xml sets
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/demo/count
      register: scenario_page
      failed_when: scenario_page.server | default('') != 'my-tomcat'

    - name: Check the variable that only the user's workers.properties has
      ansible.builtin.uri:
        url: http://127.0.0.1:8019/jk-status?cmd=dump&mime=prop
        return_content: true
      register: scenario_dump
      failed_when: "'patience=1500' not in scenario_dump.content"

- name: Enable session replication again
  ansible.builtin.import_playbook: steadfast.ha.tomcat
