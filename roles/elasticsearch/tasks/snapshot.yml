---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the snapshot is taken, restored or tested
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.snapshot.login }}"
  steadfast.ha.elasticsearch_snapshot:
    state: "{{ __cluster_steps.snapshot.state }}"
    repository: "{{ __cluster_steps.snapshot.repository }}"
    name: "{{ __cluster_steps.snapshot.name }}"
    indices: "{{ __cluster_steps.snapshot.indices }}"
    check_disks: "{{ __cluster_steps.snapshot.check_disks }}"
    wait: "{{ __cluster_steps.snapshot.wait }}"
  register: __elasticsearch_snapshot

- name: Show the name of the snapshot
  ansible.builtin.debug:
    msg: "{{ __elasticsearch_snapshot.msg }}"
