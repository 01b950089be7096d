---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role tomcat includes this file, only while the module is missing. An interrupted run may have left half of a build.
- name: Create an empty build directory for mod_jk
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.build.directory }}"], state: absent, is_recursive: true}
      - {path: ["{{ __cluster_steps.build.directory }}"], state: directory, mode: "0700"}

- name: Download the source of mod_jk, and verify its checksum
  ansible.builtin.get_url:
    url: "{{ __cluster_steps.download_source.url }}"
    dest: "{{ __cluster_steps.build.directory }}/source.tar.gz"
    checksum: "{{ __cluster_steps.download_source.checksum }}"
    mode: "0644"
  when: "'download_source' in __cluster_steps"

# The step params has compared its checksum.
- name: Copy the source of mod_jk from the controller
  ansible.builtin.copy:
    src: "{{ __cluster_files.config.balancer.source_file }}"
    dest: "{{ __cluster_steps.build.directory }}/source.tar.gz"
    mode: "0644"
  when: "'copy_source' in __cluster_steps"

- name: Unpack the source of mod_jk
  ansible.builtin.unarchive:
    src: "{{ __cluster_steps.build.directory }}/source.tar.gz"
    dest: "{{ __cluster_steps.build.directory }}"
    extra_opts: [--strip-components=1, --no-same-owner, --no-same-permissions]
    remote_src: true

- name: Configure the build of mod_jk
  ansible.builtin.command:
    argv: [./configure, --with-apxs=/usr/bin/apxs]
    chdir: "{{ __cluster_steps.build.directory }}/native"
  changed_when: true

- name: Compile mod_jk
  ansible.builtin.command:
    argv: [make]
    chdir: "{{ __cluster_steps.build.directory }}/native"
  changed_when: true

- name: Install mod_jk.so into the module directory of Apache
  ansible.builtin.copy:
    src: "{{ __cluster_steps.build.directory }}/native/apache-2.0/.libs/mod_jk.so"
    dest: "{{ __cluster_files.config.balancer.module_file }}"
    remote_src: true
    mode: "0644"
