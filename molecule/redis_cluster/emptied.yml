---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A master loses its AOF, and systemd starts it again before its replica is elected. The start guard refuses that.
- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Empty the master of slot 0, and wait for the refusal
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Remove the AOF of the master, and kill it
      ansible.builtin.shell: |
        for file in $(grep -l 'myself,master.* connected 0\>' /var/lib/steadfast-redis/700?/nodes.conf); do
          rm -r "${file%/*}/appendonlydir"
          systemctl kill --signal=KILL "steadfast-redis@$(basename "${file%/*}")"
          echo "$file"
        done
      register: scenario_emptied
      changed_when: true

    - name: Check that one master was hit
      ansible.builtin.assert:
        that: ansible_play_hosts | map('extract', hostvars, ['scenario_emptied', 'stdout']) | select | list | length == 1
        quiet: true

    - name: Wait until the node names the cause, and a replica has taken over
      steadfast.ha.redis_cluster_info:
      register: scenario_state
      until:
        - "scenario_state.problems | select('search', 'refuses to start: its AOF is gone') | list | length == 1"
        - scenario_state.problems | select('search', 'no replica has taken over') | list | length == 0
      retries: 60
      delay: 1
      when: scenario_emptied.stdout | length > 0

- name: Start the emptied instance as a replica
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_fix

- name: Read the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}

- name: Spread the masters again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread
