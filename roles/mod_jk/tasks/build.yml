---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This runs only while the module is missing. An interrupted run may have left half of a build.
- name: Remove an earlier build
  ansible.builtin.file:
    path: "{{ mod_jk_build_dir }}"
    state: absent

- name: Create the directory of the build
  ansible.builtin.file:
    path: "{{ mod_jk_build_dir }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Fetch the source and compare its checksum
  ansible.builtin.get_url:
    url: "{{ mod_jk_source.url }}"
    dest: "{{ mod_jk_build_dir }}/source.tar.gz"
    checksum: "{{ mod_jk_source.checksum }}"
    mode: "0644"

- name: Unpack the source
  ansible.builtin.unarchive:
    src: "{{ mod_jk_build_dir }}/source.tar.gz"
    dest: "{{ mod_jk_build_dir }}"
    extra_opts: [--strip-components=1]
    remote_src: true
    owner: root
    group: root

- name: Configure the build
  ansible.builtin.command:
    argv: [./configure, --with-apxs=/usr/bin/apxs]
    chdir: "{{ mod_jk_build_dir }}/native"
  changed_when: true

- name: Compile mod_jk
  ansible.builtin.command:
    argv: [make]
    chdir: "{{ mod_jk_build_dir }}/native"
  changed_when: true

- name: Install the module
  ansible.builtin.copy:
    src: "{{ mod_jk_build_dir }}/native/apache-2.0/.libs/mod_jk.so"
    dest: "{{ __mod_jk_module_file }}"
    remote_src: true
    owner: root
    group: root
    mode: "0644"
