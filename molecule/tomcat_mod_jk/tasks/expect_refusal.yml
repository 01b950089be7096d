---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the role with case.variables, and expects an error that matches case.refusal.

# Each member reads the ports of the others from hostvars, so role variables are not enough.
- name: Put instances and ports into the inventory
  ansible.builtin.set_fact:
    scenario_instances: "{{ case.variables.instances | default([{'name': 'main'}]) }}"
    scenario_ports: "{{ case.variables.ports | default({}) }}"

- name: Expect a refusal
  block:
    - name: Run the role
      ansible.builtin.include_role:
        name: steadfast.ha.tomcat
      vars:
        tomcat_ajp_options: "{{ case.variables.tomcat_ajp_options | default({}) }}"
        tomcat_valves: "{{ case.variables.tomcat_valves | default([]) }}"
        tomcat_manager: "{{ case.variables.tomcat_manager | default('delta') }}"
        tomcat_application_files: "{{ case.variables.tomcat_application_files | default({}) }}"
        mod_jk_sites: "{{ case.variables.mod_jk_sites | default(hostvars.lb1.scenario_sites) }}"
        tomcat_environment: "{{ case.variables.tomcat_environment | default({}) }}"
        tomcat_interceptors: "{{ case.variables.tomcat_interceptors | default([]) }}"
        mod_jk_worker_options: "{{ case.variables.mod_jk_worker_options | default({'reply_timeout': 10000, 'recovery_options': 19}) }}"
        mod_jk_balancer_options: "{{ case.variables.mod_jk_balancer_options | default({'recover_time': 2}) }}"

    - name: Record that the role passed
      ansible.builtin.set_fact:
        refusal: ""
  rescue:
    - name: Record the error message
      ansible.builtin.set_fact:
        refusal: "{{ ansible_failed_result.msg | default('') }}"

# A task with run_once fails all hosts, but only one host gets the message.
- name: Fail unless the error message matches
  ansible.builtin.assert:
    that: ansible_play_hosts_all | map('extract', hostvars, 'refusal') | select('search', case.refusal) | list | length > 0
    fail_msg: "Expected a refusal with '{{ case.refusal }}', found '{{ ansible_play_hosts_all | map('extract', hostvars, 'refusal') | join(' -- ') }}'."
    quiet: true
