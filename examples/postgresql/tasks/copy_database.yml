---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Makes this node a standby of the server at the address "primary". The former data stays in /var/lib/postgresql/15/main.SECONDS.
- name: Copy the database of the primary
  become: true
  become_user: postgres
  block:
    # A copy that fails leaves the present data where it is.
    - name: Copy it into a new directory
      ansible.builtin.command:
        cmd: pg_basebackup --host {{ primary | quote }} --username replicator --no-password --pgdata main.new --checkpoint fast
        chdir: /var/lib/postgresql/15
      changed_when: true

    - name: Stop the database on this node
      ansible.builtin.command:
        cmd: /usr/lib/postgresql/15/bin/pg_ctl stop --pgdata main
        chdir: /var/lib/postgresql/15
      register: stop
      changed_when: stop.rc == 0
      failed_when: false

    - name: Check that it is stopped
      ansible.builtin.command: pg_isready
      register: readiness
      changed_when: false
      failed_when: readiness.rc != 2

    # The former data may have commits that no other node has.
    - name: Put the copy in its place, as a standby
      ansible.builtin.shell:
        cmd: touch main.new/standby.signal && mv main "main.$(date +%s)" && mv main.new main
        chdir: /var/lib/postgresql/15
      changed_when: true
