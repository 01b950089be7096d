---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Add a user by hand, and record the masters
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Add a user, and set a directive that the role does not write
      ansible.builtin.shell:
        cmd: set -o pipefail; printf 'acl setuser night off\nconfig set slowlog-max-len 77\n' | {{ scenario_local_cli }}
        executable: /bin/bash
      changed_when: true

    - name: Read the user, the directive and the role
      ansible.builtin.shell: &read_by_hand
        executable: /bin/bash
        cmd: >-
          set -o pipefail;
          printf 'acl users\nconfig get slowlog-max-len\ninfo replication\n' | {{ scenario_local_cli }} | grep -E '^(night|77|role:)'
      register: scenario_by_hand
      changed_when: false

- name: Watch a rolling restart
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: restart}

- name: Make a change that needs a restart
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_unit_extra: Environment=STEADFAST_SCENARIO=changed

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: restart
    watch_title: A rolling restart
    watch_text: Replicas restarted, then each master after a replica took over
    watch_budgets: "{{ scenario_planned }}"

- name: Check that the restart has kept the manual changes
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Read the user, the directive and the role again
      ansible.builtin.shell: *read_by_hand
      register: scenario_after_restart
      changed_when: false
      failed_when: scenario_after_restart.stdout != scenario_by_hand.stdout or scenario_by_hand.stdout_lines | length != 3

    - name: Remove the user, and reset the directive
      ansible.builtin.shell:
        cmd: set -o pipefail; printf 'acl deluser night\nconfig set slowlog-max-len 128\n' | {{ scenario_local_cli }}
        executable: /bin/bash
      changed_when: true

- name: Restore the unit
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
