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
      loop: [hawtio, shop, reports]
      delegate_to: localhost

- name: Prepare the hosts as in production
  ansible.builtin.import_playbook: prepare.yml
