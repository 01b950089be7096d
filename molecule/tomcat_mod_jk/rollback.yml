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
    - name: Try it
      block:
        - name: Deploy it
          ansible.builtin.include_role:
            name: steadfast.ha.tomcat
          vars:
            tomcat_application_files: {demo: "{{ demo_dir }}/broken.war"}
            # The drills have cut app1 off, and this is its first restart since.
            tomcat_allow_data_loss: true

        - name: Note that nobody objected
          ansible.builtin.set_fact:
            scenario_told: ""
      rescue:
        - name: Note what was said
          ansible.builtin.set_fact:
            scenario_told: "{{ ansible_failed_result.msg | default('') }}"

    - name: Fail unless the first worker runs as before, and the others were not touched
      ansible.builtin.assert:
        that:
          - scenario_all is search('app1.*NobodyKnows.*runs as it did before')
          - scenario_all is search('/demo/count answers with 404')
        fail_msg: "{{ scenario_all }}"
        quiet: true
      vars:
        scenario_all: "{{ ansible_play_hosts_all | map('extract', hostvars, 'scenario_told') | join(' -- ') }}"

    - name: Ask for the version that was there
      when: inventory_hostname in groups.tomcat
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/demo/count
        return_content: true
      register: deployed
      failed_when: "'version 1' not in deployed.content"

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: broken
    watch_title: Rolling deploy of a broken application
    watch_text: The first worker is put back, the others are not touched
    watch_budgets: "{{ scenario_planned }}"
