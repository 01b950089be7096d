---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Asks one cluster as its drill would, while another process of Ansible changes it. Two files say when that begins and ends.
- name: Watch a change
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Plan a drill, to learn its probes
      ansible.builtin.import_role:
        name: steadfast.ha.drill
        rolespec_validate: false
      check_mode: true

    - name: Find the passwords and certificates that the probes need
      rehearsal_watch:
      register: watch_needs
      no_log: true

    - name: Read them
      ansible.builtin.slurp:
        src: "{{ item.path }}"
      delegate_to: "{{ item.node }}"
      become: true
      loop: "{{ watch_needs.files_to_read }}"
      register: watch_files
      no_log: true

    - name: Choose the probes and their budgets
      rehearsal_watch:
        files: "{{ watch_files.results }}"
      register: watch_plan
      no_log: true

    - name: Start the probes
      steadfast.ha.on_controller:
        module: steadfast.ha.drill_probe
        arguments:
          run_id: change
          probes: "{{ watch_plan.probes }}"
          files: "{{ watch_plan.files }}"
          max_seconds: &longest 7200

    - name: Record the time, and let the change begin
      steadfast.ha.on_controller:
        module: ansible.builtin.command
        arguments:
          argv: [sh, -c, 'date +%s%N; touch "$0.ready"; until [ -e "$0.done" ]; do sleep 0.2; done', "{{ drill_report_dir }}"]
      register: watch_begin
      timeout: *longest

    - name: Wait until the client is served, and fetch the samples
      steadfast.ha.on_controller:
        module: steadfast.ha.drill_probe
        arguments: {run_id: change, state: collected, steady_ms: "{{ drill_steady_ms }}", timeout: 30}
      register: watch_probes

    - name: Write the report
      steadfast.ha.drill_report:
        report_dir: "{{ drill_report_dir }}"
        run_id: change
        run_title: The change
        samples: "{{ watch_probes.samples }}"
        fault:
          kind: config_change
          target: "{{ target }}"
          at_ns: "{{ watch_begin.stdout | int }}"
          text: The playbook runs
        budgets: "{{ watch_plan.budgets }}"
      register: watch_report

    - name: Compare the outage with its budget
      ansible.builtin.fail:
        msg: "{{ watch_report.result }}"
      when: watch_report.verdict in ['fail', 'inconclusive']
