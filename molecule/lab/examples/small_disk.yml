---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The machines share the disk of their host, and no test may fill that. So each gets a small one, from its next boot on.
- name: Put /var/lib and /var/log on a disk of their own
  hosts: all:!lab_clients
  gather_facts: false
  tasks:
    - name: Make the disk
      ansible.builtin.shell:
        cmd: |
          mkdir -p /small-disk/lib /small-disk/log
          cp -a /var/lib /var/log /small-disk
          mkfs.ext4 -q -m 0 -d /small-disk /small-disk.img 400M
          rm -r /small-disk/*
        creates: /small-disk.img

    - name: Mount it at boot
      ansible.builtin.copy:
        dest: /etc/systemd/system/small-disk.service
        content: |
          [Unit]
          DefaultDependencies=no
          Before=local-fs.target systemd-journal-flush.service systemd-tmpfiles-setup.service
          [Service]
          Type=oneshot
          RemainAfterExit=yes
          ExecStart=-sh -c 'for n in $$(seq 8 63); do mknod /dev/loop$$n b 7 $$n; done'
          ExecStart=mount -o loop /small-disk.img /small-disk
          ExecStart=mount --bind /small-disk/lib /var/lib
          ExecStart=mount --bind /small-disk/log /var/log
          [Install]
          RequiredBy=sysinit.target
        mode: "0644"

    - name: Enable the unit
      ansible.builtin.systemd_service:
        name: small-disk
        enabled: true
