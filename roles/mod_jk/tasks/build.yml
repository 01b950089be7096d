---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This runs only while the module is missing. An interrupted run may have left half of a build.
- name: Remove an earlier build of mod_jk
  ansible.builtin.file:
    path: "{{ mod_jk_build_dir }}"
    state: absent

- name: Create the build directory of mod_jk
  ansible.builtin.file:
    path: "{{ mod_jk_build_dir }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Download the source of mod_jk, and verify its checksum
  ansible.builtin.get_url:
    url: "{{ mod_jk_source.url }}"
    dest: "{{ mod_jk_build_dir }}/source.tar.gz"
    checksum: "{{ mod_jk_source.checksum }}"
    mode: "0644"

- name: Unpack the source of mod_jk
  ansible.builtin.unarchive:
    src: "{{ mod_jk_build_dir }}/source.tar.gz"
    dest: "{{ mod_jk_build_dir }}"
    extra_opts: [--strip-components=1]
    remote_src: true
    owner: root
    group: root

- name: Configure the build of mod_jk
  ansible.builtin.command:
    argv: [./configure, --with-apxs=/usr/bin/apxs]
    chdir: "{{ mod_jk_build_dir }}/native"
  changed_when: true

- name: Compile mod_jk
  ansible.builtin.command:
    argv: [make]
    chdir: "{{ mod_jk_build_dir }}/native"
  changed_when: true

- name: Install mod_jk.so into the module directory of Apache
  ansible.builtin.copy:
    src: "{{ mod_jk_build_dir }}/native/apache-2.0/.libs/mod_jk.so"
    dest: "{{ __mod_jk_module_file }}"
    remote_src: true
    owner: root
    group: root
    mode: "0644"
