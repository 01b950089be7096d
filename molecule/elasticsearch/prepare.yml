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
    - name: Build the archive of this version, and for the full list also that of the version before
      ansible.builtin.command:
        argv: ["{{ lab_driver }}", archive, elasticsearch, --version, "{{ item }}"]
      loop: "{{ [scenario_major] + ([scenario_major | int - 1] if scenario_is_full | bool else []) }}"
      register: archive_builds
      changed_when: false

    - name: Save the paths of the archives for the inventory
      ansible.builtin.copy:
        content: "{{ item.stdout }}\n"
        dest: "{{ scenario_dir }}/elasticsearch-{{ item.item }}.json"
        mode: "0644"
      loop: "{{ archive_builds.results }}"
      loop_control: {label: "{{ item.item }}"}

    - name: Unpack the plugin of each version
      ansible.builtin.unarchive:
        src: "{{ item.path }}"
        dest: "{{ scenario_dir }}"
        include: ["elasticsearch-{{ item.version }}/lab-plugin.zip"]
        remote_src: true
      loop: "{{ archive_builds.results | map(attribute='stdout') | map('from_json') if scenario_is_full | bool else [] }}"

- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../lab/prepare.yml
