---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A power failure damages the AOF of a master. Its replica has all keys, and is not elected.
- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Damage the AOF of a master, and follow the refusal
  hosts: redis_cluster
  gather_facts: false
  tasks:
    # All are frozen first, so that no replica is elected in between.
    - name: Freeze all instances # noqa: command-instead-of-module - the module sends no signals
      ansible.builtin.command: systemctl kill --signal=STOP steadfast-redis@7000 steadfast-redis@7001
      changed_when: true

    - name: Kill all instances, and damage the AOF of the master of slot 0 # noqa: command-instead-of-module
      ansible.builtin.shell: |
        systemctl stop --no-block steadfast-redis@7000 steadfast-redis@7001
        systemctl kill --signal=KILL steadfast-redis@7000 steadfast-redis@7001
        systemctl stop steadfast-redis@7000 steadfast-redis@7001
        for file in $(grep -l 'myself,master.* connected 0\>' /var/lib/steadfast-redis/700?/nodes.conf); do
          dd if=/dev/zero of="$(ls "${file%/*}"/appendonlydir/*.incr.aof)" bs=512 seek=4 count=1 conv=notrunc
          echo "$file"
        done
      register: scenario_damage
      changed_when: true

    - name: Check that one master was hit
      ansible.builtin.assert:
        that: ansible_play_hosts | map('extract', hostvars, ['scenario_damage', 'stdout']) | select | list | length == 1
        quiet: true

    - name: Start all instances as a boot does # noqa: command-instead-of-module - one of them fails
      ansible.builtin.command: systemctl start --no-block steadfast-redis@7000 steadfast-redis@7001
      changed_when: true

    - name: Expect a refusal without consent
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: cannot load its data.*would copy it.*takeover}

- name: Let the replica take over
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Repair the cluster
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: reconcile
      vars: {redis_cluster_state: present, redis_cluster_allowed_repairs: [takeover], __cluster_is_own_playbook: true}

- name: Read the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}

- name: Find the copy of the damaged files
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: List the copy
      ansible.builtin.shell: ls /var/lib/steadfast-redis/before-*-discarded/*/appendonlydir/*.incr.aof
      changed_when: false
      when: scenario_damage.stdout | length > 0

- name: Spread the masters again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread
