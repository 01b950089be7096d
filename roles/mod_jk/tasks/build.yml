---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This runs only while the module is missing. An interrupted run may have left half of a build.
- name: Create an empty build directory for mod_jk
  steadfast.ha.node_files:
    files:
      - {path: ["{{ mod_jk_build_dir }}/steadfast-build"], state: absent, is_recursive: true}
      - {path: ["{{ mod_jk_build_dir }}/steadfast-build"], state: directory, mode: "0700"}

- name: Download the source of mod_jk, and verify its checksum
  ansible.builtin.get_url:
    url: "{{ mod_jk_source.url }}"
    dest: "{{ mod_jk_build_dir }}/steadfast-build/source.tar.gz"
    checksum: "{{ mod_jk_source.checksum }}"
    mode: "0644"
  when: __mod_jk_source_file | length == 0

# The step params has compared its checksum.
- name: Copy the source of mod_jk from the controller
  ansible.builtin.copy:
    src: "{{ __mod_jk_source_file }}"
    dest: "{{ mod_jk_build_dir }}/steadfast-build/source.tar.gz"
    mode: "0644"
  when: __mod_jk_source_file | length > 0

- name: Unpack the source of mod_jk
  ansible.builtin.unarchive:
    src: "{{ mod_jk_build_dir }}/steadfast-build/source.tar.gz"
    dest: "{{ mod_jk_build_dir }}/steadfast-build"
    extra_opts: [--strip-components=1, --no-same-owner, --no-same-permissions]
    remote_src: true

- name: Configure the build of mod_jk
  ansible.builtin.command:
    argv: [./configure, --with-apxs=/usr/bin/apxs]
    chdir: "{{ mod_jk_build_dir }}/steadfast-build/native"
  changed_when: true

- name: Compile mod_jk
  ansible.builtin.command:
    argv: [make]
    chdir: "{{ mod_jk_build_dir }}/steadfast-build/native"
  changed_when: true

- name: Install mod_jk.so into the module directory of Apache
  ansible.builtin.copy:
    src: "{{ mod_jk_build_dir }}/steadfast-build/native/apache-2.0/.libs/mod_jk.so"
    dest: "{{ __mod_jk_module_file }}"
    remote_src: true
    mode: "0644"
