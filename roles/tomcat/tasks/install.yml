---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Nothing here affects a running Tomcat or Apache.
- name: Install packages
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: install
  vars:
    cluster_packages: "{{ __tomcat_validation.validation.packages }}"
    cluster_os_family: "{{ __tomcat_state.os_family }}"
  when: __tomcat_validation.validation.packages | length > 0

- name: Install Tomcat from its archive
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/install_archive.yml"
  when: "'Tomcat' in __tomcat_missing and tomcat_archive | length > 0"

- name: Build mod_jk
  ansible.builtin.include_role:
    name: steadfast.ha.mod_jk
    tasks_from: build
  vars:
    __mod_jk_module_file: "{{ __tomcat_config.balancer.module_file }}"
  when: "'mod_jk' in __tomcat_missing"

- name: Create the group of Tomcat
  ansible.builtin.group:
    name: "{{ tomcat_user }}"
    system: true
  when: "'group' in __tomcat_missing"

- name: Create the user of Tomcat
  ansible.builtin.user:
    name: "{{ tomcat_user }}"
    group: "{{ tomcat_user }}"
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin
  when: "'user' in __tomcat_missing"

- name: Create the directories of the instances
  steadfast.ha.node_files:
    files: "{{ __tomcat_installation.directories }}"
  when: "'directories' in __tomcat_missing"

- name: Store the archives of the applications
  vars:
    __tomcat_archive: "{{ __tomcat_installation.archives[item] }}"
  block:
    - name: Copy applications from the controller
      ansible.builtin.copy:
        src: "{{ __tomcat_archive.file }}"
        dest: "{{ __tomcat_archive.path }}"
        group: "{{ tomcat_user }}"
        mode: "0640"
      loop: "{{ __tomcat_validation.validation.applications }}"
      when: __tomcat_archive.file | length > 0

    - name: Download applications
      ansible.builtin.get_url:
        url: "{{ __tomcat_archive.url }}"
        dest: "{{ __tomcat_archive.path }}"
        checksum: sha256:{{ __tomcat_archive.sha256 }}
        group: "{{ tomcat_user }}"
        mode: "0640"
      loop: "{{ __tomcat_validation.validation.applications }}"
      when: __tomcat_archive.url | length > 0

    - name: Convert applications from javax to jakarta
      ansible.builtin.command:
        argv:
          - sh
          - -ec
          - '"$0" "$1" "$1.war"; chown --reference="$1" "$1.war"; chmod 640 "$1.war"; mv "$1.war" "$2"'
          - "{{ __tomcat_installation.converter }}"
          - "{{ __tomcat_archive.path }}"
          - "{{ __tomcat_archive.deployed }}"
      changed_when: true
      loop: "{{ __tomcat_validation.validation.applications }}"
      when: __tomcat_archive.deployed != __tomcat_archive.path

- name: Enable the services
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: true
  loop: "{{ __tomcat_validation.validation.units }}"
