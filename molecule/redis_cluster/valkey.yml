---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes from Redis 7.0 to the Valkey of Debian 12's backports while a client writes. Then rolls back as the plan describes.
- name: Offer the backports
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Add the backports of the same mirror
      ansible.builtin.shell:
        cmd: >-
          set -o pipefail; site=$(apt-get indextargets --format '$(SITE)' | grep -E '/debian/?$' | sort -u);
          echo "deb $site bookworm-backports main" >/etc/apt/sources.list.d/backports.list
        executable: /bin/bash
        creates: /etc/apt/sources.list.d/backports.list

- name: Write the test keys
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: write}

- name: Watch the change to Valkey
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: valkey}

- name: Change to Valkey
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars: {redis_cluster_flavour: valkey}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: valkey
    watch_title: From Redis to Valkey
    watch_text: Replicas restarted with Valkey, then each master after a replica took over
    watch_budgets: "{{ scenario_planned }}"

- name: Read the keys from Valkey
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}

- name: Roll back to Redis
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Try Redis while Valkey runs
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "node3:7001: redis 7.0.* can neither load nor replicate the data of valkey 8"}

    - name: Stop all instances, and find the snapshots
      ansible.builtin.shell: &stop
        cmd: systemctl stop 'steadfast-redis@*' && ls -d /var/lib/steadfast-redis/before-* # noqa: command-instead-of-module - a pattern
      register: scenario_snapshots
      changed_when: true

    - name: Start Redis from the snapshots
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
      vars:
        __cluster_is_own_playbook: true
        redis_cluster_data_dir: "{{ scenario_snapshots.stdout_lines | last }}"
        redis_cluster_allowed_repairs: [start_stopped]

    - name: Stop all instances again
      ansible.builtin.shell: *stop # noqa: command-instead-of-module - a pattern
      changed_when: true

    - name: Move the data to its usual directory
      ansible.builtin.shell:
        cmd: rm -r 7000 7001 && mv {{ scenario_snapshots.stdout_lines | last }}/* . # noqa: command-instead-of-module
        chdir: /var/lib/steadfast-redis
      changed_when: true

- name: Start Redis with the usual directory
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars: {redis_cluster_allowed_repairs: [start_stopped]}

# A master may have handed over at its stop. The failback would take a minute.
- name: Spread the masters again
  import_playbook: steadfast.ha.redis_cluster_spread

- name: Read the keys from Redis
  ansible.builtin.import_playbook: keys.yml
  vars: {keys: read}
