---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# All runs ask the members in the same order, and stop at the first refusal. So of two runs at the same time, one goes on.
- name: Take the lock on each member
  steadfast.ha.cluster_lock:
    system: "{{ cluster_locked.system }}"
    hosts: "{{ cluster_locked.hosts }}"
    # While a loop runs, this is the result of its last item.
    error: "{{ __cluster_lock.error | default('') }}"
  delegate_to: "{{ __cluster_locked_host }}"
  loop: "{{ cluster_locked.hosts | sort if cluster_locked.needs_lock | default(true) else [] }}"
  loop_control:
    loop_var: __cluster_locked_host
  register: __cluster_lock
  run_once: true
