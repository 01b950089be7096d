---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In a file of its own: if a later turn skipped this task, Ansible would forget its result.
- name: Restore templates, repositories, policies and roles
  steadfast.ha.elasticsearch_step:
    config: "{{ __cluster_steps.restore_objects.config }}"
    step: restore_objects
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  register: __cluster_undone
