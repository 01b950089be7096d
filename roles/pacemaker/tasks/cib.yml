---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each node saves it, so that any of them can take the change back.
- name: Save the CIB, and what the push will make of it
  steadfast.ha.pacemaker_cib:
    <<: &cib
      configuration: "{{ __cluster_files.config.configuration }}"
      xml: "{{ __cluster_files.config.cib_xml.text }}"
      secrets: "{{ __pacemaker_params.secrets }}"
      scope: "{{ __pacemaker_params.scope }}"
      nodes: "{{ __cluster_files.config.node_names.values() | list }}"
      wait_timeout: "{{ __pacemaker_params.operation_timeout }}"
      layout: "{{ __pacemaker_layout }}"
    stage: save
  changed_when: false
  when:
    - "'save_cib' in __cluster_steps"
    - __cluster_plan.is_watched

- name: Start the new resources, before anything depends on them
  steadfast.ha.pacemaker_cib:
    <<: *cib
    stage: trial
  register: __pacemaker_cib
  diff: false
  when: "'trial' in __cluster_steps"

- name: Check the result of the trial
  ansible.builtin.include_tasks: check_push.yml
  vars:
    __pacemaker_step: try the new resources
  when: "'trial' in __cluster_plan.phases"

- name: Watch the clients and the monitors after the trial
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_trial
  when: "'watch_trial' in __cluster_plan.phases"

- name: Push the changes of the CIB
  steadfast.ha.pacemaker_cib:
    <<: *cib
    stage: push
  register: __pacemaker_cib
  # The plan has shown the diff.
  diff: false
  when: "'cib' in __cluster_steps"

- name: Check the result of the push
  ansible.builtin.include_tasks: check_push.yml
  vars:
    __pacemaker_step: change the CIB

- name: Watch the clients and the monitors after the push
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_cib
  when: "'watch_cib' in __cluster_plan.phases"

- name: Remove former members from the CIB
  steadfast.ha.pacemaker_node:
    action: remove
    node: "{{ item }}"
  loop: "{{ __cluster_steps.remove_from_cib.names }}"
  when: "'remove_from_cib' in __cluster_steps"
