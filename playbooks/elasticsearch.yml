---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Builds or changes the cluster of the hosts in the inventory group "elasticsearch", and adds or removes nodes. Run it again after every
# change of variables; a second run reports changed=0 and moves nothing, also after an election.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'elasticsearch') }}"
    __target_has_tags: true

- name: Elasticsearch cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    elasticsearch_group: "{{ lookup('steadfast.ha.cluster_group', 'elasticsearch') }}"
  # Whether one node may be restarted depends on all of them, so no serial: the role changes one node at a time by itself. A member
  # that is down: -e '{"elasticsearch_absent_members": ["node3"]}'.
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Run the role elasticsearch, which checks its variables itself
      ansible.builtin.import_role: {name: steadfast.ha.elasticsearch, rolespec_validate: false}
