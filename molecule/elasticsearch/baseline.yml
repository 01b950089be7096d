---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Provide the files that only the long list needs
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Provide the archive of the version before
      ansible.builtin.import_tasks: tasks/archive.yml
      vars: {archive_major: "{{ scenario_major | int - 1 }}"}

    - name: Unpack the plugin of each version
      ansible.builtin.unarchive:
        src: "{{ item.path }}"
        dest: "{{ scenario_dir }}"
        include: ["elasticsearch-{{ item.version }}/lab-plugin.zip"]
        remote_src: true
      loop: ["{{ scenario_archive }}", "{{ scenario_previous }}"]

- name: Form the cluster that the parts of the long list share
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
