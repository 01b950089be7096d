---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A version that does not work, while two users write into their sessions.

- name: Watch a deploy that fails
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: broken}

- name: Deploy an application that can't be started
  hosts: tomcat:mod_jk
  tasks:
    - name: Deploy the broken archive, and expect a rollback
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: The former state serves again}
        tomcat_application_files: {demo: "{{ demo_dir }}/broken.war"}

    - name: Record the error messages
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: rollback
        record_data: "{{ ansible_play_hosts_all | map('extract', hostvars, 'refusal_message') | list }}"

    - name: Check that the old version is served
      when: inventory_hostname in groups.tomcat
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/demo/count
        return_content: true
      register: scenario_response
      failed_when: "'version 1' not in scenario_response.content"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: broken
    watch_title: Rolling deploy of a broken application
    watch_text: The first worker is put back, the others are not touched
    watch_budgets: "{{ scenario_planned }}"
