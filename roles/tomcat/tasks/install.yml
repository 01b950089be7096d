---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Nothing here affects a running Tomcat or Apache.
- name: Install the programs and the applications
  ansible.builtin.include_tasks: packages.yml
  when: __cluster_plan.retests_after_packages

- name: Test the new files again
  ansible.builtin.include_tasks: ../../cluster/tasks/retest.yml
  when: __cluster_plan.retests_after_packages

- name: Create the group of Tomcat
  ansible.builtin.group:
    name: "{{ __tomcat_config.tomcat.user }}"
    system: true
  when: "'group' in __cluster_steps"

- name: Create the user of Tomcat
  ansible.builtin.user:
    name: "{{ __tomcat_config.tomcat.user }}"
    group: "{{ __tomcat_config.tomcat.user }}"
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin
  when: "'user' in __cluster_steps"

- name: Create the directories of the Tomcat instances
  steadfast.ha.node_files:
    files: "{{ __tomcat_installation.directories }}"
  when: "'directories' in __cluster_steps"

- name: Let systemd create the lock directory of Apache at boot
  steadfast.ha.node_files:
    files:
      - {path: "{{ __tomcat_config.balancer.tmpfiles_file }}", content: "{{ __cluster_steps.tmpfiles.content }}", mode: "0644"}
  when: "'tmpfiles' in __cluster_steps"

- name: Enable the Tomcat and Apache services at boot
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: true
  loop: "{{ __cluster_steps.units.names }}"
  when: "'units' in __cluster_steps"

- name: Test the files that need the user and the directories
  ansible.builtin.include_tasks: ../../cluster/tasks/plan.yml
  vars:
    cluster_done: install
  when: __cluster_plan.steps.values() | selectattr('directories', 'defined') | selectattr('directories.needs_test') | list | length > 0
