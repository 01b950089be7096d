---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Breaks a running cluster on purpose, measures what a client sees, and heals it. Without drill_confirm it only shows the plan.
#
#   ansible-playbook -i inventory.yml steadfast.ha.drill -e drill_confirm=yes
- name: Failover drill
  # --limit would skip a play for localhost, and the run would be green. So it gets to the role, which refuses it.
  hosts: "{{ 'all' if ansible_limit is defined else 'localhost' }}"
  gather_facts: false
  tasks:
    - name: Check that --tags does not skip the drills
      steadfast.ha.cluster_target:
        patterns: [localhost]
        hosts: "{{ ansible_play_hosts_all }}"
      tags: [always]

    - name: Run the drills
      ansible.builtin.import_role:
        name: steadfast.ha.drill
        # The role checks its variables itself, once it knows the nodes.
        rolespec_validate: false
