---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the list `steps` while the client probes. No move and no outage is allowed. A fenced node stays off, so the next step fails.
# Variables: steps, watch_id, watch_title.
- name: Watch the steps
  ansible.builtin.import_playbook: ../lab/watch_begin.yml

- name: Run the table of steps
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop: "{{ steps }}"
      loop_control: {loop_var: step, label: "{{ step.name }}"}

- name: Evaluate the steps like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_text: "{{ steps | map(attribute='name') | join('; ') }}"
    watch_budgets: "{{ drill_allowed.untouched }}"
