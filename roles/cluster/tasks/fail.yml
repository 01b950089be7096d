---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fails the hosts of this cluster, or cluster_stopping_hosts, with cluster_error.
- name: Record why the run stops
  ansible.builtin.set_fact:
    __cluster_stop_reason: "{{ cluster_error }}"

# A failed host runs no handlers, and the next run would not notify them again. One of them may be the repair.
- name: Run the handlers that earlier roles have notified
  ansible.builtin.meta: flush_handlers
  # In a transaction, the way back comes first.
  when: __cluster_is_watched is undefined

# Before the stop, since the hosts that it has ended leave the batch.
- name: Record which hosts stop
  ansible.builtin.set_fact:
    __cluster_stop_batch: >-
      {{ cluster_batch | default(ansible_play_batch)
         | select('in', cluster_stopping_hosts | default(__cluster_stage.hosts | default(ansible_play_batch))) | list }}

- name: Stop on these hosts
  steadfast.ha.cluster_stop: &stop
    msg: "{{ __cluster_stop_reason }}"
    batch: "{{ __cluster_stop_batch }}"
  any_errors_fatal: false
  when: __cluster_stage is defined and (__cluster_is_watched is defined or not __cluster_stage.is_fatal)

- name: Stop with an error
  steadfast.ha.cluster_stop: *stop
  when: __cluster_stage is undefined or __cluster_stage.is_fatal
