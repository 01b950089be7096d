---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Another password, in two steps, while everything runs.
- name: Choose another password
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Read the current password
      ansible.builtin.slurp:
        src: /etc/steadfast-redis/password
      register: scenario_password_file

    - name: Record the old and the new password
      ansible.builtin.set_fact:
        scenario_old_password: "{{ scenario_password_file.content | b64decode | trim }}"
        scenario_new_password: "{{ scenario_password_file.content | hash('sha256') }}"

- name: Accept both passwords
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_password: "{{ scenario_new_password }}"
    redis_cluster_former_passwords: ["{{ scenario_old_password }}"]

- name: Accept only the new password
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
  vars:
    redis_cluster_password: "{{ scenario_new_password }}"

- name: Try the old password
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Fail if the old password is accepted
      ansible.builtin.command:
        argv: ["{{ scenario_cli }}", -s, /run/steadfast-redis/7000/socket, ping]
      environment:
        REDISCLI_AUTH: "{{ scenario_old_password }}"
      register: scenario_reply
      changed_when: false
      failed_when: "'PONG' in scenario_reply.stdout"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify
