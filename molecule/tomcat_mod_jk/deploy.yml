---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A new version, while two users write into their sessions.

- name: Watch a rolling deploy
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: deploy}

- name: Deploy a new version
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    tomcat_application_files: {demo: "{{ demo_dir }}/demo-2.war"}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: deploy
    watch_title: Rolling deploy of a new version
    watch_text: Drained, stopped, changed, started, one worker after the other
    watch_budgets: "{{ scenario_planned }}"

- name: Check the new version
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Request the page
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/demo/count
        return_content: true
      register: scenario_response
      failed_when: "'version 2' not in scenario_response.content"

- name: Deploy the version of the inventory
  ansible.builtin.import_playbook: steadfast.ha.tomcat
