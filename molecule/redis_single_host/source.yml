---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# While a client writes, the cluster changes from the package to a server built from source, as in the tutorial.
# On Debian 12 this is an upgrade from Redis 7 to Redis 8, so there is no way back.

- name: Add a standalone instance
  ansible.builtin.import_playbook: standalone.yml

- name: Refuse an archive with a wrong checksum
  hosts: redis_cluster
  environment: "{{ scenario_proxy }}"
  tasks:
    - name: Read the package sources
      ansible.builtin.command:
        argv: [apt-get, indextargets, --format, $(SITE)]
      register: scenario_sites
      changed_when: false

    - name: Record the URL of the Debian mirror
      ansible.builtin.set_fact:
        scenario_archive: "{{ scenario_sites.stdout_lines | select('match', '.*/debian/?$') | first | regex_replace('/$', '') }}"

    - name: Expect a refusal that restarts nothing
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: checksum, unchanged: true}
        redis_cluster_source: "{{ scenario_source | combine({'version': 'other', 'checksum': 'sha256:' ~ ('other' | hash('sha256'))}) }}"

# Compiling takes minutes. It is done for the standalone instance, before the probes start.
- name: Build the server for the standalone instance
  hosts: redis_cluster
  tasks:
    - name: Build the server, and restart the instance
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

- name: Switch the cluster to the built server
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_source: "{{ scenario_source }}"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: version
    watch_title: From the package to a server built from its source
    watch_text: Replicas restarted with the other server, then each master after a replica took over
    watch_budgets: {"*": 1500, keys: {outage_ms: 1500, errors: 0, blind_ms: 1000, lost_writes: 0, lost_protected_writes: 0}}

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify
  vars:
    redis_cluster_source: "{{ scenario_source }}"

- name: Try Valkey, which cannot read the data of Redis 8
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        redis_cluster_flavour: valkey
        # Debian 12 has no Valkey, and that refusal would come first. Nothing is installed.
        redis_cluster_packages: [hello]
        step: {refusal: valkey can neither load nor replicate the data of redis 8}
