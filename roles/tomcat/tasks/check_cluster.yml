---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The pages to request follow from the rendered files, so this runs the first steps of the pipeline too.
- name: Check the variables of tomcat, and read the node
  steadfast.ha.cluster_read:
    extra: {play_hosts: "{{ ansible_play_hosts_all }}"}
    expected: {discovers: true}
  register: __cluster_host

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
  register: __cluster_values
  run_once: true
  # A condition would count for all clusters.
  vars:
    cluster_needs_values: "{{ not __tomcat_discovery }}"

- name: Render the templates
  steadfast.ha.cluster_render:
  register: __cluster_files
  when: not __tomcat_discovery

- name: Stop if the variables are invalid
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __tomcat_values.errors | join('; ') }}"
  when: __tomcat_values.errors | default([]) | length > 0

- name: Fail if a template of this host is invalid
  ansible.builtin.fail:
    msg: "{{ __cluster_files.errors | default([]) | join('; ') }}"
  when: not __tomcat_discovery and __cluster_files.config is not defined

- name: Verify the cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/verify.yml"
  vars:
    cluster_expected: >-
      {{ {'expected': __tomcat_config.expected, 'absent': __tomcat_values.by_host[inventory_hostname].absent} if __cluster_files.config is defined
         else __tomcat_discovery }}
    # Longer than a balancer needs to try a failed worker again. With the defaults of mod_jk, that is two minutes.
    cluster_wait: "{{ 130 if __cluster_host.state.is_discovered | default(false) or __cluster_host.params.former_units | default([]) else 30 }}"
