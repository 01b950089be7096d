---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One request that has to be refused, with these words.

# Every member reads of the others in their inventory where they listen, so it has to be there.
- name: Put instances and ports into the inventory
  ansible.builtin.set_fact:
    scenario_instances: "{{ asked.given.instances | default([{'name': 'main'}]) }}"
    scenario_ports: "{{ asked.given.ports | default({}) }}"

- name: Expect a refusal
  block:
    - name: Ask for {{ asked.words }}
      ansible.builtin.include_role:
        name: steadfast.ha.tomcat
      vars:
        tomcat_ajp_options: "{{ asked.given.tomcat_ajp_options | default({}) }}"
        tomcat_valves: "{{ asked.given.tomcat_valves | default([]) }}"
        tomcat_manager: "{{ asked.given.tomcat_manager | default('delta') }}"
        tomcat_application_files: "{{ asked.given.tomcat_application_files | default({}) }}"
        mod_jk_sites: "{{ asked.given.mod_jk_sites | default(hostvars.lb1.scenario_sites) }}"
        tomcat_environment: "{{ asked.given.tomcat_environment | default({}) }}"
        tomcat_interceptors: "{{ asked.given.tomcat_interceptors | default([]) }}"
        mod_jk_worker_options: "{{ asked.given.mod_jk_worker_options | default({'reply_timeout': 10000, 'recovery_options': 19}) }}"
        mod_jk_balancer_options: "{{ asked.given.mod_jk_balancer_options | default({'recover_time': 2}) }}"

    - name: Note that nobody objected
      ansible.builtin.set_fact:
        refusal: ""
  rescue:
    - name: Note what was said
      ansible.builtin.set_fact:
        refusal: "{{ ansible_failed_result.msg | default('') }}"

# What one host asks for all of them fails all, but only that one is told why.
- name: Fail unless it was refused in these words
  ansible.builtin.assert:
    that: ansible_play_hosts_all | map('extract', hostvars, 'refusal') | select('search', asked.words) | list | length > 0
    fail_msg: "Expected a refusal with '{{ asked.words }}', found '{{ ansible_play_hosts_all | map('extract', hostvars, 'refusal') | join(' -- ') }}'."
    quiet: true
