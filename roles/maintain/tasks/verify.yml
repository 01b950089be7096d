---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the cluster is healthy
  ansible.builtin.include_role:
    name: steadfast.ha.{{ __maintain_stage.system }}
    tasks_from: verify
    rolespec_validate: false
  vars:
    __maintain_wait: "{{ maintain_timeout if __maintain_stage.node else 0 }}"

- name: Record what each node serves
  steadfast.ha.maintain_step:
    step: status
  register: __maintain_status

- name: Stop if a node does not run
  steadfast.ha.cluster_stop:
    msg: "{{ __maintain_status.error }}"
    batch: "{{ ansible_play_hosts_all | select('in', __maintain_stage.hosts) | list }}"
  when: __maintain_status.error | length > 0
