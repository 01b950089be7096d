---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Only a start finds an unknown setting. A run with such a mistake must leave kernel and firewall as they are.
# The other nodes may need the new settings for a start, so change.yml tests them.
- name: Stage the new files, and test them beside the nodes that run
  ansible.builtin.include_tasks: ../../cluster/tasks/together.yml
  vars:
    cluster_together_file: stage_node.yml
    cluster_hosts: >-
      {{ __cluster_plan.steps | dict2items | selectattr('value.test', 'defined') | selectattr('value.test.is_early') | map(attribute='key') | list }}
    cluster_note: No setting of a machine was changed.
  when:
    - "'test' in __cluster_plan.phases"
    - not __cluster_plan.retests_after_settings
