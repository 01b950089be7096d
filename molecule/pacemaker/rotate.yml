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

- name: Record the new hashes, and check that pcs can log in
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Take hashes again
      ansible.builtin.shell: *hashes
      register: rotate_after
      changed_when: false

    - name: Record the hashes
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: rotation
        record_data:
          before: "{{ ansible_play_hosts_all | map('extract', hostvars, ['rotate_before', 'stdout_lines']) | list }}"
          after: "{{ ansible_play_hosts_all | map('extract', hostvars, ['rotate_after', 'stdout_lines']) | list }}"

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
