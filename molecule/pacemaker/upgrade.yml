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

    - name: Read the process id of pacemakerd
      ansible.builtin.command: &processes
        argv: [pidof, pacemakerd]
      register: upgrade_before
      changed_when: false

- name: Run the playbook without pacemaker_upgrade
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Check that nothing was upgraded
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the package version
      ansible.builtin.command: &version
        argv: [dpkg-query, --show, "--showformat=${Version}", pacemaker-cli-utils]
      register: upgrade_version
      changed_when: false
      failed_when: upgrade_version.stdout is search('lab1')

- name: Watch an upgrade of packages
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: upgrade

- name: Upgrade the packages
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_upgrade: true

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: upgrade
    watch_title: Newer packages, one node at a time
    watch_text: A newer package was brought to each node, resources were unmanaged meanwhile
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Check that the package is new and Pacemaker has restarted
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the package version again
      ansible.builtin.command: *version
      register: upgrade_version
      changed_when: false
      failed_when: upgrade_version.stdout is not search('lab1')

    - name: Fail unless pacemakerd has a new process id
      ansible.builtin.command: *processes
      register: upgrade_after
      changed_when: false
      failed_when: upgrade_after.rc != 0 or upgrade_after.stdout == upgrade_before.stdout

- name: Upgrade again, without a newer package
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_upgrade: true

- name: Check that no node has restarted
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Fail if pacemakerd has a new process id
      ansible.builtin.command: *processes
      register: upgrade_later
      changed_when: false
      failed_when: upgrade_later.stdout != upgrade_after.stdout

    - name: Remove the repository
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: [/etc/apt/sources.list.d/newer.list, /srv/newer]

    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
      changed_when: false
