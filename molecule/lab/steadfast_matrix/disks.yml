---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the machines for their small disks
  hosts: all:!lab_clients
  gather_facts: false
  tasks:
    - name: Install mkfs.ext4, which the image of Debian 13 lacks
      ansible.builtin.apt:
        name: e2fsprogs
        cache_valid_time: 86400

- name: Make the small disks
  ansible.builtin.import_playbook: ../examples/small_disk.yml

- name: Check the small disks
  hosts: all:!lab_clients
  gather_facts: false
  tasks:
    # Without this file, mount takes the loop device of another machine, whose file has the same name.
    - name: Check the file system
      ansible.builtin.command: e2fsck -n /small-disk.img
      changed_when: false

    - name: Make room for the archive of Elasticsearch, below its disk watermarks
      ansible.builtin.command: resize2fs /small-disk.img 800M
      changed_when: true
      when: "'elasticsearch' in group_names"
