---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The pages to request follow from the rendered files, so this runs the first steps of the pipeline too.
- name: Check the variables of tomcat
  steadfast.ha.cluster_params:
    system: tomcat
    extra: {play_hosts: "{{ ansible_play_hosts_all }}"}
  register: __tomcat_params

- name: Read the state of the node
  steadfast.ha.cluster_state:
    system: tomcat
    expected: {discovers: true}
  register: __tomcat_state

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
    system: tomcat
  register: __tomcat_values
  run_once: true
  when: not __tomcat_discovery

- name: Render the templates
  steadfast.ha.cluster_render:
    system: tomcat
    always: true
  register: __tomcat_render
  when: not __tomcat_discovery

- name: Stop if the variables are invalid
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "{{ __tomcat_values.errors | join('; ') }}"
  when: __tomcat_values.errors | default([]) | length > 0

- name: Fail if a template of this host is invalid
  ansible.builtin.fail:
    msg: "{{ __tomcat_render.errors | default([]) | join('; ') }}"
  when: not __tomcat_discovery and __tomcat_render.config is not defined

- name: Verify the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: verify
  vars:
    cluster_system: tomcat
    cluster_expected: >-
      {{ {'expected': __tomcat_config.expected, 'absent': __tomcat_values.by_host[inventory_hostname].absent} if __tomcat_render.config is defined
         else __tomcat_discovery }}
    # Longer than a balancer needs to try a failed worker again. With the defaults of mod_jk, that is two minutes.
    cluster_wait: "{{ 130 if __tomcat_state.is_discovered | default(false) or __tomcat_params.params.former_units | default([]) else 30 }}"
