---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Break it on purpose, run the playbook again.

- name: Break the cluster on purpose
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster

- name: Refuse a wrong template
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../redis_cluster/tasks/expect_refusal.yml
      vars:
        redis_cluster_config_template: wrong-redis.conf.j2
        asked:
          words: "node1: 7005.conf:2 .rendered from wrong-redis.conf.j2.: dir has another value"
          instances: "{{ hostvars.node1.redis_cluster_instances }}"

- name: Run a standalone instance from a template of the user
  hosts: redis_cluster
  vars:
    redis_cluster_config_template: my-redis.conf.j2
    redis_cluster_mode: standalone
    redis_cluster_instances: [{port: 7100}]
  tasks:
    - name: Write the file that the template includes
      ansible.builtin.copy:
        dest: /etc/redis-site.conf
        content: "port 6379\nslowlog-max-len 77\n"
        mode: "0644"

    - name: Start it
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster

    - name: Verify it
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: verify
