---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs drills in a random order, and stops at the first one that fails. The same command goes on from there.
#
#   ansible-playbook -i inventory.yml steadfast.ha.gameday -e drill_confirm=yes
- name: Game day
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
        tasks_from: gameday
        # The role checks its variables itself, once it knows the nodes.
        rolespec_validate: false
