---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs one row of a table of steps. The row is in `step`. It has a `name`, and is of one of these kinds:
#
#   shell: SCRIPT      Runs on `at`, a host or a list of hosts. The default is the controller.
#   requests: LIST     HTTP requests from the first host of the play to `scenario_url`.
#                      Each has a `path`. It may have a `method`, a `body`, and a `pattern` that the response must match.
#   refusal: PATTERN   Runs the role in this play, and expects this error. See expect_refusal.yml.
#   playbook: NAME     Runs ansible-playbook as an operator does. A row of no other kind runs the playbook `scenario_system`.
#                      `with`: extra variables. `options`: more arguments. `inventory`: replaces the inventory of the lab.
#                      `fails`: the run must fail. `prints`, `prints_once`: patterns for its output, in which warnings come last.
#
# The table must be the same for all hosts of the play.

- name: "Run script: {{ step.name }}"
  ansible.builtin.command:
    argv: [bash, -euc, "{{ step.shell }}"]
  loop: "{{ [step.at | default('localhost')] | flatten }}"
  loop_control: {loop_var: step_host}
  delegate_to: "{{ step_host }}"
  run_once: true
  changed_when: true
  when: step.shell is defined

- name: "Send requests: {{ step.name }}"
  ansible.builtin.uri:
    url: "{{ scenario_url }}/{{ step_request.path }}"
    method: "{{ step_request.method | default('GET') }}"
    body: "{{ step_request.body | default(omit) }}"
    body_format: "{{ 'json' if 'body' in step_request else 'raw' }}"
    status_code: [200, 201]
    return_content: true
    timeout: 90
  loop: "{{ step.requests | default([]) }}"
  loop_control: {loop_var: step_request}
  run_once: true
  register: step_response
  failed_when: step_response.status not in [200, 201] or step_response.content is not search(step_request.pattern | default(''))

- name: "Expect a refusal: {{ step.name }}"
  ansible.builtin.include_tasks: expect_refusal.yml
  when: step.refusal is defined

- name: "Run playbook: {{ step.name }}"
  ansible.builtin.command:
    argv: >-
      {{ [ansible_playbook_python | dirname ~ '/ansible-playbook', 'steadfast.ha.' ~ step.playbook | default(scenario_system)]
         + ansible_inventory_sources | map('replace', scenario_inventory, step.inventory | default(scenario_inventory))
           | map('regex_replace', '^', '--inventory=') | list
         + ['--extra-vars', step.with | default({}) | to_json] + step.options | default([]) }}
  environment:
    STEADFAST_RUNS: ""
    ANSIBLE_LOG_PATH: "{{ scenario_proof }}/steps.log"
    # Molecule turns both on.
    ANSIBLE_DISPLAY_FAILED_STDERR: "false"
    ANSIBLE_FORCE_COLOR: "false"
  delegate_to: localhost
  run_once: true
  register: step_run
  vars:
    step_output: "{{ (step_run.stdout.split() + step_run.stderr.split()) | join(' ') }}"
  changed_when: true
  failed_when: >-
    (step_run.rc != 0) != step.fails | default(false)
    or step_output is not search(step.prints | default(''))
    or (step.prints_once is defined and step_output | regex_findall(step.prints_once) | length != 1)
  when: step.shell is not defined and step.requests is not defined and step.refusal is not defined
