---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The plan may have seen a node that was still starting, or an election.
- name: Check that the nodes that restart together have not joined the cluster meanwhile
  when: "'outside' in __cluster_steps"
  steadfast.ha.elasticsearch_info:
    expect: outside
    fail_on_problems: true

- name: Apply the new configuration on several nodes at once
  ansible.builtin.include_tasks: ../../cluster/tasks/together.yml
  vars:
    cluster_together_file: change_at_once.yml
    cluster_hosts: "{{ __cluster_plan.steps | dict2items | selectattr('value.at_once', 'defined') | map(attribute='key') | list }}"
    cluster_note: Fix the cause and run this again.
