---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the drills, and runs the playbook again.

- name: Run the drills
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
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        redis_cluster_config_template: wrong-redis.conf.j2
        step: {refusal: "node1: 7005.conf:2 .rendered from wrong-redis.conf.j2.: dir has another value"}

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

    - name: Start the standalone instance
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster

    - name: Verify the standalone instance
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: verify
