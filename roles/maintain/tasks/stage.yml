---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run one stage on its hosts
  vars:
    __maintain_node: "{{ __maintain_stage.node }}"
  block:
    - name: Begin the stage {{ [__maintain_stage.name, __maintain_stage.system, __maintain_stage.node] | select | join(' ') }}
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/run_stage.yml"
      when: inventory_hostname in __maintain_stage.hosts
  rescue:
    - name: Record why the stage has failed
      ansible.builtin.set_fact:
        __maintain_failure: >-
          {{ ("the task '" ~ ansible_failed_task.name | default('without a name', true) ~ "' has failed: ") if __maintain_stage.name == 'work' else ''
          }}{{ ansible_failed_result.msg | default('') }}

# Every host fails, so that none goes on to the next node.
- name: Stop if the stage has failed
  vars:
    __maintain_lost: "{{ __maintain_stage.hosts | reject('in', ansible_play_hosts) | list }}"
    __maintain_failures: >-
      {{ __maintain_stage.hosts | map('extract', hostvars) | selectattr('__maintain_failure', 'defined') | map(attribute='__maintain_failure') | list }}
  when: (__maintain_lost + __maintain_failures) | length > 0
  block:
    # Before the stop, since the hosts that it has ended look like lost ones.
    - name: Record why the run stops
      ansible.builtin.set_fact:
        __maintain_stop_batch: "{{ ansible_play_batch }}"
        __maintain_stop_reason: >-
          STOPPED at the stage '{{ [__maintain_stage.name, __maintain_stage.system, __maintain_stage.node] | select | join(' ') }}':
          {{ (__maintain_lost | map('regex_replace', '$', ' cannot be reached.') | list
              + __maintain_failures | reject('search', 'The run stops on all hosts') | list) | select | unique | join(' ') }}
          -- {{ __maintain_stage.advice }}

    - name: Stop if the stage has failed
      steadfast.ha.cluster_stop:
        msg: "{{ __maintain_stop_reason }}"
        batch: "{{ __maintain_stop_batch }}"
