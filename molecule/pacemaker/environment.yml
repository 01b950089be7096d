---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Pacemaker reads its environment only at its start. It restarts on one node at a time, while the resources keep running.
- name: Watch restarts of pacemaker
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: environment

- name: Set an environment variable of Pacemaker
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_environment: {PCMK_trace_tags: steadfast}

- name: Check that Pacemaker has the variable
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the environment of the process
      ansible.builtin.shell:
        cmd: tr '\0' '\n' < "/proc/$(pidof pacemakerd)/environ"
      register: environment_of_process
      changed_when: false
      failed_when: "'PCMK_trace_tags=steadfast' not in environment_of_process.stdout_lines"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: environment
    watch_title: Restarts of pacemaker, one node at a time
    watch_text: A variable of pacemaker's environment was set, resources were unmanaged meanwhile
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Remove the variable
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Check that the variable is gone
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the environment of the process again
      ansible.builtin.shell:
        cmd: tr '\0' '\n' < "/proc/$(pidof pacemakerd)/environ"
      register: environment_of_process
      changed_when: false
      failed_when: environment_of_process.rc != 0 or 'PCMK_trace_tags' in environment_of_process.stdout
