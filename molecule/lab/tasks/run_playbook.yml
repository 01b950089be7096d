---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs ansible-playbook as an operator does, and checks its output. scenario_arguments: the arguments.
# scenario_passes: whether the run must succeed. scenario_once: a pattern that must match the output exactly once.
- name: Run {{ scenario_arguments | first }}
  ansible.builtin.command:
    argv: "{{ ['ansible-playbook'] + scenario_arguments + ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
  delegate_to: localhost
  environment: {ANSIBLE_FORCE_COLOR: "0", ANSIBLE_NOCOLOR: "1", STEADFAST_RUNS: ""}
  run_once: true
  changed_when: false
  register: scenario_run
  failed_when: >-
    (scenario_run.rc == 0) != scenario_passes
    or (scenario_run.stdout ~ scenario_run.stderr).split() | join(' ') | regex_findall(scenario_once) | length != 1
