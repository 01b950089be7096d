---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What can't work is refused on every node in clear words, before anything is touched.

- name: Occupy a port
  hosts: app2
  gather_facts: false
  tasks:
    - name: Listen where an instance would
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-occupant, python3, -m, http.server, "8209"]
      changed_when: false

- name: Spoil an application
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Write something else than an archive
      ansible.builtin.copy:
        content: no archive
        dest: "{{ demo_dir }}/torn.war"
        mode: "0644"

- name: Ask for what can't work
  hosts: tomcat:mod_jk
  tasks:
    - name: Look at what is there
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Remember it
      ansible.builtin.set_fact:
        scenario_before: "{{ scenario_fingerprint }}"

    - name: Ask for it
      ansible.builtin.include_tasks: tasks/refused.yml
      loop:
        - {words: "unknown name 'maxThread'; did you mean 'maxThreads", given: {tomcat_ajp_options: {maxThread: 5}}}
        - {words: "tomcat_manager must be one of. delta, backup, got. delat", given: {tomcat_manager: delat}}
        - {words: the ajp port of main and the http port of more are both 8009, given: {instances: [{name: main}, {name: more, ports: {http: 8009}}]}}
        - {words: app2.*the ajp port 8209 is used by another program, given: {ports: {ajp: 8209}}}
        # what only Tomcat itself knows
        - words: Tomcat does not accept.*failed to set property .patern.
          given: {tomcat_valves: [{class: AccessLogValve, options: {patern: "%h"}}]}
        # and what its configtest does not find
        - {words: Unrecognized VM option, given: {tomcat_environment: {JAVA_OPTS: "-XX:+NoSuchOption"}}}
        - {words: Tomcat does not accept.*Unable to start cluster, given: {tomcat_interceptors: [{class: EncryptInterceptor}]}}
        - {words: it is not a web application archive, given: {tomcat_application_files: {demo: "{{ demo_dir }}/torn.war"}}}
        - {words: "has no 'dmeo'; did you mean 'demo", given: {tomcat_application_files: {dmeo: "{{ demo_dir }}/demo-2.war"}}}
        - {words: "has no 'sticky_seesion'; did you mean 'sticky_session", given: {mod_jk_balancer_options: {sticky_seesion: false}}}
        - {words: "lbfactor is a whole number, not 'many'", given: {mod_jk_worker_options: {lbfactor: many}}}
        - {words: "there is no worker 'loadbalancr'; did you mean 'loadbalancer", given: {mod_jk_sites: [{name: demo, mounts: [/demo/* loadbalancr]}]}}
        - {words: the AJP packet size differs, given: {mod_jk_worker_options: {max_packet_size: 16384}, tomcat_ajp_options: {packetSize: 32768}}}
        - {words: Invalid command 'JkMout', given: {mod_jk_sites: [{name: demo, extra: JkMout /demo/* loadbalancer}]}}
      loop_control:
        loop_var: asked
        label: "{{ asked.words }}"

    - name: Look again
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Fail if anything was touched
      ansible.builtin.assert:
        that: scenario_fingerprint == scenario_before
        fail_msg: "A request that was refused changed something: {{ scenario_before }} became {{ scenario_fingerprint }}"
        quiet: true

    - name: Forget what was asked for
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
