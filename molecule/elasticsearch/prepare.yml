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
    - name: Build the archive
      ansible.builtin.command:
        argv: ["{{ lab_driver }}", archive, elasticsearch]
      register: archive_build
      changed_when: false

    - name: Save the path of the archive for the inventory
      ansible.builtin.copy:
        content: "{{ archive_build.stdout }}\n"
        dest: "{{ scenario_archive_file }}"
        mode: "0644"

    - name: Build the archive of the next version
      ansible.builtin.command:
        argv: ["{{ lab_driver }}", archive, elasticsearch, --version, 7.17.29]
      register: next_archive_build
      changed_when: false
      when: scenario_is_full | bool

    - name: Save the path of the next archive for the inventory
      ansible.builtin.copy:
        content: "{{ next_archive_build.stdout }}\n"
        dest: "{{ scenario_next_file }}"
        mode: "0644"
      when: scenario_is_full | bool

    - name: Unpack the plugin of each version
      ansible.builtin.unarchive:
        src: "{{ item.path }}"
        dest: "{{ scenario_archive_file | dirname }}"
        include: ["elasticsearch-{{ item.version }}/lab-plugin.zip"]
        remote_src: true
      loop: "{{ [scenario_archive, scenario_next] if scenario_is_full | bool else [] }}"

- name: Prepare the machines as every scenario does
  ansible.builtin.import_playbook: ../lab/prepare.yml
