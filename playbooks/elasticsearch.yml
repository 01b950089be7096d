---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Builds or changes the cluster of the hosts in the inventory group "elasticsearch", and adds or removes nodes. Run it again after every
# change of variables; a second run reports changed=0 and moves nothing, also after an election.
- name: Elasticsearch cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('elasticsearch') }}"
  vars_files: [vars/target.yml]
  become: true
  # Whether one node may be restarted depends on all of them, so no serial: the role changes one node at a time by itself. A member
  # that is down: -e '{"elasticsearch_absent_members": ["node3"]}'.
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ elasticsearch_members }}"
    - role: steadfast.ha.elasticsearch
