---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What make test leaves out: from the distribution's package to a server that is built from a source archive, as the
# tutorial has it, while a client writes. On Debian 12 that is a change from Redis 7 to Redis 8.

- name: Restart an instance without persistence
  ansible.builtin.import_playbook: volatile.yml

- name: Refuse an archive that is not what was asked for
  hosts: redis_cluster
  tasks:
    - name: Ask where the machine has its packages from
      ansible.builtin.command:
        argv: [apt-get, indextargets, --format, $(SITE)]
      register: scenario_sites
      changed_when: false

    - name: Note where the sources of packages are
      ansible.builtin.set_fact:
        scenario_archive: "{{ scenario_sites.stdout_lines | select('match', '.*/debian/?$') | first | regex_replace('/$', '') }}"

    - name: Look at what runs
      ansible.builtin.command: &processes
        argv: [systemctl, show, --property=MainPID, "steadfast-redis@700*.service"]
      register: scenario_before
      changed_when: false

    - name: Expect a refusal
      block:
        - name: Ask for an archive with another checksum
          ansible.builtin.include_role:
            name: steadfast.ha.redis_cluster
            apply:
              environment: "{{ scenario_proxy }}"
          vars:
            redis_cluster_source: "{{ scenario_source | combine({'version': 'other', 'checksum': 'sha256:' ~ ('other' | hash('sha256'))}) }}"

        - name: Note that nobody objected
          ansible.builtin.set_fact:
            scenario_refusal: ""
      rescue:
        - name: Note what was said
          ansible.builtin.set_fact:
            scenario_refusal: "{{ ansible_failed_result.msg | default('') }}"

    - name: Look again
      ansible.builtin.command: *processes
      register: scenario_after
      changed_when: false

    - name: Fail unless it was refused for its checksum, and nothing was restarted
      ansible.builtin.assert:
        that:
          - "'checksum' in scenario_refusal"
          # systemd tells of them in no order
          - scenario_after.stdout_lines | sort == scenario_before.stdout_lines | sort
        fail_msg: "{{ scenario_refusal | default('nobody objected', true) }}; {{ scenario_before.stdout }} became {{ scenario_after.stdout }}"
        quiet: true

# Compiling takes minutes, in which nobody looks at the cluster; the instance that stands alone goes first.
- name: Build the server for the instance that stands alone
  hosts: redis_cluster
  tasks:
    - name: Build it, and restart the instance with it
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        apply:
          environment: "{{ scenario_proxy }}"
      vars:
        redis_cluster_config_template: my-redis.conf.j2
        redis_cluster_mode: standalone
        redis_cluster_instances: [{port: 7100}]
        redis_cluster_source: "{{ scenario_source }}"

- name: Watch the change to another version
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: version}

- name: Change the six
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_source: "{{ scenario_source }}"

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: version
    watch_title: From the package to a server built from its source
    watch_text: Replicas restarted with the other server, then each master after a replica took over
    watch_budgets: {"*": 1500, keys: {outage_ms: 1500, errors: 0, blind_ms: 1000, lost_writes: 0, lost_protected_writes: 0}}

- name: Ask the cluster whether all is well
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify
  vars:
    redis_cluster_source: "{{ scenario_source }}"

- name: Ask for Valkey, which cannot read the data of Redis 8
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../redis_cluster/tasks/expect_refusal.yml
      vars:
        redis_cluster_flavour: valkey
        asked:
          words: valkey can neither load nor replicate the data of redis 8
          instances: "{{ hostvars.node1.redis_cluster_instances }}"
