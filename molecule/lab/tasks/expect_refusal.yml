---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the role `scenario_system` on the hosts of the play, and expects that it fails. The keys of `step`:
#
#   refusal       The pattern for the error message, whose lines are joined.
#   on_all_hosts  Every host must report it. By default one is enough: a task with run_once gives its error to only one host.
#   tasks_from    The entry point of the role. The default is main.
#   unchanged     The script `scenario_fingerprint` must print the same before and after the run, on each host.

- name: Take the fingerprint of files and processes
  ansible.builtin.command: &fingerprint
    argv: [sh, -ec, "{{ scenario_fingerprint }}"]
  register: refusal_before
  changed_when: false
  when: step.unchanged | default(false)

- name: Catch the error of the role
  block:
    - name: Run the role
      ansible.builtin.include_role:
        name: steadfast.ha.{{ scenario_system }}
        tasks_from: "{{ step.tasks_from | default('main') }}"
      vars:
        # An outage that was there before fails, too.
        __cluster_is_own_playbook: true

    - name: Record that the role passed
      ansible.builtin.set_fact:
        refusal_message: ""
  rescue:
    - name: Record the error message
      ansible.builtin.set_fact:
        refusal_message: "{{ ansible_failed_result.msg | default('') }}"

- name: Fail unless the error message matches
  ansible.builtin.assert:
    that: refusal_messages | select('search', step.refusal) | list | length >= refusal_minimum | int
    fail_msg: "Expected the error '{{ step.refusal }}' on {{ refusal_minimum }} host(s), got {{ refusal_messages }}."
    quiet: true
  vars:
    refusal_messages: "{{ ansible_play_hosts_all | map('extract', hostvars, 'refusal_message') | map('split') | map('join', ' ') | list }}"
    refusal_minimum: "{{ ansible_play_hosts_all | length if step.on_all_hosts | default(false) else 1 }}"
  run_once: true

- name: Fail if the fingerprint has changed
  ansible.builtin.command: *fingerprint
  register: refusal_after
  changed_when: false
  failed_when: refusal_after.rc != 0 or refusal_after.stdout != refusal_before.stdout
  when: step.unchanged | default(false)
