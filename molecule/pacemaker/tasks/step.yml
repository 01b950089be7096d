---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One step of an operator. Either `shell` on the host `at`, or a run of `playbook` with the variables `with` and the `options`.
# A run has to print `says` (warnings come last), and to fail if `fails`. `inventory` replaces that of the lab.

- name: "Shell: {{ step.name }}"
  ansible.builtin.command:
    argv: [bash, -euc, "{{ step.shell }}"]
  delegate_to: "{{ step.at | default('localhost') }}"
  changed_when: true
  when: step.shell is defined

- name: "Run: {{ step.name }}"
  ansible.builtin.command:
    argv: >-
      {{ [ansible_playbook_python | dirname ~ '/ansible-playbook', 'steadfast.ha.' ~ step.playbook | default('pacemaker')]
         + ansible_inventory_sources | map('replace', scenario_inventory, step.inventory | default(scenario_inventory))
           | map('regex_replace', '^', '--inventory=') | list
         + ['--extra-vars', step.with | default({}) | to_json] + step.options | default([]) }}
  environment:
    STEADFAST_RUNS: ""
    ANSIBLE_LOG_PATH: "{{ scenario_proof }}/steps.log"
    # Molecule turns both on
    ANSIBLE_DISPLAY_FAILED_STDERR: "false"
    ANSIBLE_FORCE_COLOR: "false"
  register: step_run
  changed_when: true
  failed_when: >-
    (step_run.rc != 0) != step.fails | default(false)
    or (step_run.stdout.split() + step_run.stderr.split()) | join(' ') is not search(step.says | default(''))
  when: step.shell is not defined
