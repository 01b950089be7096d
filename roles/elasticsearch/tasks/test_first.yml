---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Only a start finds an unknown setting. A run with such a mistake must leave kernel and firewall as they are.
# The other nodes may need the new settings for a start, so change.yml tests them.
- name: Stage the new files, and test them beside the nodes that run
  ansible.builtin.include_tasks: ../../cluster/tasks/together.yml
  vars:
    cluster_together_file: stage_node.yml
    cluster_hosts: "{{ __cluster_plan.details.tested_first }}"
    cluster_note: No setting of a machine was changed.
  when:
    - __cluster_plan.details.tested_first | length > 0
    - __cluster_plan.changes and not __cluster_plan.retests_after_settings
