---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Commands that the role uses are renamed or disabled in a running cluster. Settings and users still change.
- name: Disable CONFIG and FLUSHALL, and rename ACL
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_config: &renamed {rename-command: ['CONFIG ""', 'FLUSHALL ""', ACL hidden-acl]}

- name: Accept one more password
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_config: *renamed
    redis_cluster_former_passwords: [1234567890123456]

- name: Check the instances with redis-cli
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Fail unless the password is accepted and CONFIG is gone
      ansible.builtin.command:
        argv: ["{{ scenario_cli }}", -s, /run/steadfast-redis/7000/socket]
        stdin: "auth 1234567890123456\nconfig get hz"
      register: scenario_reply
      changed_when: false
      failed_when: scenario_reply.stdout is not match('OK\s+ERR unknown command')

- name: Restore the names of the commands
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
