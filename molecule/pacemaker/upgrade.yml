---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Packages are upgraded only on request, one node at a time, while the resources keep running. Debian has only one version, so each node
# repacks it with a higher number in a local repository.
- name: Build a newer package
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Give the package of the command line tools a higher number
      ansible.builtin.shell:
        executable: /bin/bash
        cmd: |
          set -euo pipefail
          mkdir /srv/newer
          cd /srv/newer
          apt-get download pacemaker-cli-utils
          dpkg-deb --raw-extract pacemaker-cli-utils_*.deb unpacked
          sed -i 's/^Version: .*/&+lab1/' unpacked/DEBIAN/control
          rm pacemaker-cli-utils_*.deb
          dpkg-deb --root-owner-group -Zgzip --build unpacked newer.deb
          rm -r unpacked
          {
            dpkg-deb --field newer.deb
            echo "Filename: ./newer.deb"
            echo "Size: $(stat --format=%s newer.deb)"
            echo "SHA256: $(sha256sum newer.deb | cut -d ' ' -f 1)"
          } > Packages
      changed_when: true

    - name: Add the repository without updating the package lists
      ansible.builtin.copy:
        dest: /etc/apt/sources.list.d/newer.list
        content: "deb [trusted=yes] file:/srv/newer ./\n"
        mode: "0644"

- name: Upgrade the packages only on request
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: upgrade
    watch_title: Newer packages, one node at a time
    steps:
      - {name: Run the playbook without pacemaker_upgrade}
      - name: Check that nothing was upgraded, and save the process id of pacemakerd
        at: &nodes [node1, node2, node3]
        shell: dpkg-query --show pacemaker-cli-utils | grep -v lab1; pidof pacemakerd > /srv/newer/old.pid
      - {name: Upgrade the packages, with: {pacemaker_upgrade: true}}
      - name: Check that the package is new and Pacemaker has restarted
        at: *nodes
        shell: |
          dpkg-query --show pacemaker-cli-utils | grep lab1
          pidof pacemakerd > /srv/newer/new.pid
          test "$(cat /srv/newer/new.pid)" != "$(cat /srv/newer/old.pid)"
      - {name: Upgrade again without a newer package, with: {pacemaker_upgrade: true}}
      - name: Check that Pacemaker has not restarted
        at: *nodes
        shell: test "$(pidof pacemakerd)" = "$(cat /srv/newer/new.pid)"

- name: Remove the repository of the newer package
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Remove the repository
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: [/etc/apt/sources.list.d/newer.list, /srv/newer]

    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
      changed_when: false
