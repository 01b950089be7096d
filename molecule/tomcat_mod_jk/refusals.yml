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
        dest: "{{ demo_dir }}/torn.war"
        mode: "0644"

- name: Try invalid variables
  hosts: tomcat:mod_jk
  tasks:
    - name: Take a fingerprint
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Keep the fingerprint for the comparison
      ansible.builtin.set_fact:
        scenario_before: "{{ scenario_fingerprint }}"

    - name: Expect a refusal
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      loop:
        - {refusal: "unknown name 'maxThread'; did you mean 'maxThreads", variables: {tomcat_ajp_options: {maxThread: 5}}}
        - {refusal: "tomcat_manager must be one of. delta, backup, got. delat", variables: {tomcat_manager: delat}}
        - {refusal: the ajp port of main and the http port of more are both 8009, variables: {instances: [{name: main}, {name: more, ports: {http: 8009}}]}}
        - {refusal: app2.*the ajp port 8209 is used by another program, variables: {ports: {ajp: 8209}}}
        # only Tomcat detects this
        - refusal: Tomcat does not accept.*failed to set property .patern.
          variables: {tomcat_valves: [{class: AccessLogValve, options: {patern: "%h"}}]}
        # Tomcat's configtest does not detect these
        - {refusal: Unrecognized VM option, variables: {tomcat_environment: {JAVA_OPTS: "-XX:+NoSuchOption"}}}
        - {refusal: Tomcat does not accept.*Unable to start cluster, variables: {tomcat_interceptors: [{class: EncryptInterceptor}]}}
        - {refusal: it is not a web application archive, variables: {tomcat_application_files: {demo: "{{ demo_dir }}/torn.war"}}}
        - {refusal: "has no 'dmeo'; did you mean 'demo", variables: {tomcat_application_files: {dmeo: "{{ demo_dir }}/demo-2.war"}}}
        - {refusal: "has no 'sticky_seesion'; did you mean 'sticky_session", variables: {mod_jk_balancer_options: {sticky_seesion: false}}}
        - {refusal: "lbfactor is a whole number, not 'many'", variables: {mod_jk_worker_options: {lbfactor: many}}}
        - {refusal: "there is no worker 'loadbalancr'; did you mean 'loadbalancer", variables: {mod_jk_sites: [{name: demo, mounts: [/demo/* loadbalancr]}]}}
        - {refusal: the AJP packet size differs, variables: {mod_jk_worker_options: {max_packet_size: 16384}, tomcat_ajp_options: {packetSize: 32768}}}
        - {refusal: Invalid command 'JkMout', variables: {mod_jk_sites: [{name: demo, extra: JkMout /demo/* loadbalancer}]}}
      loop_control:
        loop_var: case
        label: "{{ case.refusal }}"

    - name: Take the fingerprint again
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Fail if anything was touched
      ansible.builtin.assert:
        that: scenario_fingerprint == scenario_before
        fail_msg: "A request that was refused changed something: {{ scenario_before }} became {{ scenario_fingerprint }}"
        quiet: true

    - name: Restore the instances and ports
      ansible.builtin.set_fact:
        scenario_instances: [{name: main}]
        scenario_ports: {}

- name: Free the port
  hosts: app2
  gather_facts: false
  tasks:
    - name: Stop listening
      ansible.builtin.systemd_service:
        name: scenario-occupant.service
        state: stopped
