---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What the parts of the long list share: the cluster, and the application for Tomcat 9, which has the javax servlet API.

- name: Find the archive of Tomcat 9
  ansible.builtin.import_playbook: fetch_archive.yml

- name: Copy the servlet API to the build host
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Create a directory
      ansible.builtin.file:
        path: /var/tmp/tomcat-9
        state: directory
        mode: "0755"

    - name: Unpack Tomcat 9
      ansible.builtin.unarchive:
        src: "{{ scenario_archive.path }}"
        dest: /var/tmp/tomcat-9
        extra_opts: [--strip-components=1]

- name: Build the application for Tomcat 9
  ansible.builtin.import_playbook: ../../examples/tomcat_demo/build.yml
  vars:
    demo_builder: client
    demo_jar: /var/tmp/tomcat-9/lib/servlet-api.jar
    demo_dir: "{{ scenario_javax_dir }}"

- name: Set up Apache and two Tomcats
  ansible.builtin.import_playbook: steadfast.ha.tomcat
