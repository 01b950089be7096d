---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The cluster has forgotten them by now. The module refuses an instance that is still a member.
- name: Stop the instances that have left the cluster, and keep their data
  steadfast.ha.redis_cluster_step:
    step: retire
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.retire.ports }}"

- name: Remove the password from a node whose last instance has left
  ansible.builtin.include_tasks: ../../cluster/tasks/remove_secrets.yml
  when: "'remove_secrets' in __cluster_steps"
