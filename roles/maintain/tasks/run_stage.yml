---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A stage is one of these. For a node they come in this order.
- name: Record which systems this run drains
  ansible.builtin.copy:
    dest: "{{ __maintain_mark_file }}"
    content: "{{ __maintain_stage.drained | join(' ') }}\n"
    mode: "0644"
  when: __maintain_stage.name == 'mark'

- name: Drain or undrain the node
  ansible.builtin.include_role:
    name: steadfast.ha.{{ __maintain_stage.system }}
    tasks_from: verb
  vars:
    ha_verb: "{{ __maintain_stage.name }}"
  when: __maintain_stage.name in ['drain', 'undrain']

- name: Run your tasks, and reboot
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/work.yml"
  when: __maintain_stage.name == 'work'

- name: Verify the cluster
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/verify.yml"
  when: __maintain_stage.name == 'verify'

- name: Record that the node is done
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __maintain_mark_file }}"], state: absent}
  when: __maintain_stage.name == 'unmark'
