---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.cluster_membership:
    system: pacemaker
  register: __pacemaker_membership

- name: Run the verb in ha_verb
  ansible.builtin.include_tasks:
    file: "{{ role_path | dirname }}/{{ __pacemaker_membership.file }}"
    # A change must not go on after a refusal, or after a node has failed.
    apply: {tags: [always], ignore_errors: false, ignore_unreachable: false}
  vars:
    cluster_entry: verb
  when: __pacemaker_membership is not skipped
