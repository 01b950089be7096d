---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Builds the demo application where a Java compiler may be installed, and brings it to the controller:
#
#   ansible-playbook -i inventory examples/tomcat_demo/build.yml -e demo_builder=app1 -e demo_dir=$PWD/build
#
# (without demo_builder: on the host or group `builder`)
# demo-1.war, demo-2.war are two versions; sessions of local.war are not replicated; broken.war can't be started.
- name: Build the demo application
  hosts: "{{ demo_builder | default('builder') }}"
  become: true
  gather_facts: false
  vars:
    demo_jar: /usr/share/java/tomcat10-servlet-api.jar
  tasks:
    # with the compiler that Tomcat has for its JSPs
    - name: Install Java and the servlet API
      ansible.builtin.apt:
        name: [default-jre-headless, libtomcat10-java]
        install_recommends: false

    # root runs programs from this directory, so no other user must be able to create it first
    - name: Create a temporary directory
      ansible.builtin.tempfile:
        state: directory
        prefix: tomcat-demo-
      register: demo_work_dir
      changed_when: false

    - name: Copy the sources
      ansible.builtin.copy:
        src: "{{ playbook_dir }}/"
        dest: "{{ demo_work_dir.path }}/sources/"
        mode: preserve

    - name: Build the archives
      ansible.builtin.command:
        argv: ["{{ demo_work_dir.path }}/sources/build.py", "{{ demo_work_dir.path }}", --servlet-api, "{{ demo_jar }}"]
      changed_when: false

    - name: Fetch the archives to the controller
      ansible.builtin.fetch:
        src: "{{ demo_work_dir.path }}/{{ item }}.war"
        dest: "{{ demo_dir }}/{{ item }}.war"
        flat: true
      loop: [demo-1, demo-2, local, broken]

    - name: Remove the temporary directory
      ansible.builtin.file:
        path: "{{ demo_work_dir.path }}"
        state: absent
      changed_when: false
