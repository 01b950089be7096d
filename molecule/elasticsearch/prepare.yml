---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Build the archive of the real Elasticsearch, or find it in the cache
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Provide the archive of this version
      ansible.builtin.import_tasks: tasks/archive.yml
      vars: {archive_major: "{{ scenario_major }}"}

- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../lab/prepare.yml
