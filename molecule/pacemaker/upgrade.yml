---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Newer packages come when they are asked for, node by node, while resources run on. The archive has one version of each, so the newer one is the same
# under a higher number, in an archive of each node's own.
- name: Have a newer package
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

    - name: Let apt know of it, but not yet what is in it
      ansible.builtin.copy:
        dest: /etc/apt/sources.list.d/newer.list
        content: "deb [trusted=yes] file:/srv/newer ./\n"
        mode: "0644"

    - name: Note which processes run
      ansible.builtin.command: &processes
        argv: [pidof, pacemakerd]
      register: upgrade_before
      changed_when: false

- name: Run the playbook without asking for an upgrade
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: See that nothing came
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask for the version
      ansible.builtin.command: &version
        argv: [dpkg-query, --show, "--showformat=${Version}", pacemaker-cli-utils]
      register: upgrade_version
      changed_when: false
      failed_when: upgrade_version.stdout is search('lab1')

- name: Watch an upgrade of packages
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: upgrade

- name: Ask for it
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_upgrade: true

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: upgrade
    watch_title: Newer packages, one node at a time
    watch_text: A newer package was brought to each node, resources were unmanaged meanwhile
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: See that it came, and pacemaker was started again for it
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask for the version again
      ansible.builtin.command: *version
      register: upgrade_version
      changed_when: false
      failed_when: upgrade_version.stdout is not search('lab1')

    - name: Ask which processes run now
      ansible.builtin.command: *processes
      register: upgrade_after
      changed_when: false
      failed_when: upgrade_after.rc != 0 or upgrade_after.stdout == upgrade_before.stdout

- name: Ask once more, when there is nothing newer
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_upgrade: true

- name: See that nobody was restarted for that
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask which processes run at the end
      ansible.builtin.command: *processes
      register: upgrade_later
      changed_when: false
      failed_when: upgrade_later.stdout != upgrade_after.stdout

    - name: Take the archive away
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: [/etc/apt/sources.list.d/newer.list, /srv/newer]

    - name: Let apt forget it
      ansible.builtin.apt:
        update_cache: true
      changed_when: false
