---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Pack stand-ins for the applications
  hosts: tomcat[0]
  gather_facts: false
  tasks:
    - name: Make a WAR file of each directory
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, zipfile, --create, "../{{ item }}.war", .]
        chdir: "{{ playbook_dir }}/stand-ins/{{ item }}"
        creates: ../{{ item }}.war
      loop: [shop]
      delegate_to: localhost
