---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Corosync restarts on all nodes at once, while the resources keep running.
- name: Record the hashes of the secrets
  hosts: pacemaker
  gather_facts: false
  tasks:
    # only a hash of each leaves the node
    - name: Take hashes of the key, the tokens and the password's own hash
      ansible.builtin.shell: &hashes
        executable: /bin/bash
        cmd: |
          set -euo pipefail
          sha256sum < /etc/corosync/authkey
          sha256sum < /var/lib/pcsd/known-hosts
          getent shadow hacluster | cut -d : -f 2 | sha256sum
      register: rotate_before
      changed_when: false

- name: Watch the rotation of the key
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: rotate

- name: Make a new key, new tokens and a new password
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_rotate

- name: Check that all secrets have changed
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Take hashes again
      ansible.builtin.shell: *hashes
      register: rotate_after
      changed_when: false

    - name: Fail unless key, tokens and password are new, and all nodes have the same key
      ansible.builtin.assert:
        that:
          - rotate_after.stdout_lines | length == 3
          - rotate_after.stdout_lines | select('in', rotate_before.stdout_lines) | length == 0
          - groups.pacemaker | map('extract', hostvars, ['rotate_after', 'stdout_lines', 0]) | unique | length == 1
        fail_msg: "{{ rotate_before.stdout_lines }} became {{ rotate_after.stdout_lines }}"
        quiet: true

    - name: Check that pcs can log in with the new tokens
      ansible.builtin.command:
        argv: "{{ ['pcs', 'pcsd', 'status'] + groups.pacemaker }}"
      register: rotate_pcsd_status
      changed_when: false
      failed_when: "rotate_pcsd_status.stdout | regex_findall(': Online') | length != groups.pacemaker | length"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: rotate
    watch_title: A new key, corosync restarted on all nodes
    watch_text: The key of the cluster was renewed, resources were unmanaged meanwhile
    watch_budgets: "{{ drill_allowed.untouched }}"
