---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Invalid variables are refused before any node changes.

- name: Occupy a port
  hosts: app2
  gather_facts: false
  tasks:
    - name: Listen on the port of an instance
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-occupant, python3, -m, http.server, "8209"]
      changed_when: false

- name: Create an invalid application
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Write a file that is not an archive
      ansible.builtin.copy:
        content: no archive
        dest: "{{ demo_dir }}/invalid.war"
        mode: "0644"

- name: Try invalid variables
  hosts: tomcat:mod_jk
  tasks:
    - name: Expect a refusal that changes nothing
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "{{ case.refusal }}", unchanged: true}
        tomcat_instances: "{{ case.variables.instances | default([{'name': 'main'}]) }}"
        tomcat_ports: "{{ case.variables.ports | default({}) }}"
        tomcat_ajp_options: "{{ case.variables.tomcat_ajp_options | default({}) }}"
        tomcat_valves: "{{ case.variables.tomcat_valves | default([]) }}"
        tomcat_manager: "{{ case.variables.tomcat_manager | default('delta') }}"
        tomcat_application_files: "{{ case.variables.tomcat_application_files | default({}) }}"
        mod_jk_sites: "{{ case.variables.mod_jk_sites | default(hostvars.lb1.scenario_sites) }}"
        tomcat_environment: "{{ case.variables.tomcat_environment | default({}) }}"
        tomcat_interceptors: "{{ case.variables.tomcat_interceptors | default([]) }}"
        mod_jk_worker_options: "{{ case.variables.mod_jk_worker_options | default({'reply_timeout': 10000, 'recovery_options': 19}) }}"
        mod_jk_balancer_options: "{{ case.variables.mod_jk_balancer_options | default({'recover_time': 2}) }}"
      loop:
        - {refusal: "unknown name 'maxThread'; did you mean 'maxThreads", variables: {tomcat_ajp_options: {maxThread: 5}}}
        - {refusal: "tomcat_manager. unknown value .delat.; did you mean .delta", variables: {tomcat_manager: delat}}
        - {refusal: the ajp port of main and the http port of more are both 8009, variables: {instances: [{name: main}, {name: more, ports: {http: 8009}}]}}
        - {refusal: app2.*the ajp port 8209 is used by another program, variables: {ports: {ajp: 8209}}}
        # only Tomcat detects this
        - refusal: Tomcat does not accept.*failed to set property .patern.
          variables: {tomcat_valves: [{class: AccessLogValve, options: {patern: "%h"}}]}
        # Tomcat's configtest does not detect these
        - {refusal: Unrecognized VM option, variables: {tomcat_environment: {JAVA_OPTS: "-XX:+NoSuchOption"}}}
        - {refusal: Tomcat does not accept.*Unable to start cluster, variables: {tomcat_interceptors: [{class: EncryptInterceptor}]}}
        - {refusal: the file is not a web application archive, variables: {tomcat_application_files: {demo: "{{ demo_dir }}/invalid.war"}}}
        - {refusal: "has no 'dmeo'; did you mean 'demo", variables: {tomcat_application_files: {dmeo: "{{ demo_dir }}/demo-2.war"}}}
        - {refusal: "has no 'sticky_seesion'; did you mean 'sticky_session", variables: {mod_jk_balancer_options: {sticky_seesion: false}}}
        - {refusal: "lbfactor: the value must be a whole number, not 'many'", variables: {mod_jk_worker_options: {lbfactor: many}}}
        - {refusal: "there is no worker 'loadbalancr'; did you mean 'loadbalancer", variables: {mod_jk_sites: [{name: demo, mounts: [/demo/* loadbalancr]}]}}
        - {refusal: the AJP packet size differs, variables: {mod_jk_worker_options: {max_packet_size: 16384}, tomcat_ajp_options: {packetSize: 32768}}}
        - {refusal: Invalid command 'JkMout', variables: {mod_jk_sites: [{name: demo, extra: JkMout /demo/* loadbalancer}]}}
      loop_control:
        loop_var: case
        label: "{{ case.refusal }}"

- name: Free the port
  hosts: app2
  gather_facts: false
  tasks:
    - name: Stop listening
      ansible.builtin.systemd_service:
        name: scenario-occupant.service
        state: stopped
