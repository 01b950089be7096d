---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop if a resource has failed
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "After the step '{{ __pacemaker_step }}': {{ __pacemaker_not_started | join('. ') }}"
    __pacemaker_not_started: "{{ hostvars[__pacemaker_coordinator]['__pacemaker_cib'].not_started | default([]) }}"
  # Otherwise the watch and the health check tell whether the failure is new.
  when: __pacemaker_not_started | length > 0 and not __cluster_plan.baseline.is_down
