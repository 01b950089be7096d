---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check that this run still has the lock
  steadfast.ha.cluster_lock:
  register: __cluster_lock_check
  run_once: true

- name: Stop if the lock is lost
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "STOPPED: {{ __cluster_lock_check.error }}"
  when: __cluster_lock_check.error | default('') | length > 0
