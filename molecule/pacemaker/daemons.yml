---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Kills each cluster daemon on the serving node, and records the outcome. The tests compare it with the expected one. daemons.md shows the
# outcomes as a table.
- name: Kill each daemon
  hosts: localhost
  gather_facts: false
  tasks:
    # The order matters. From pacemaker-based on, pacemakerd may have been restarted. It then only polls the daemons that it took over, and restarts
    # pacemaker-controld too late. Killing corosync comes last: it ends in fencing, so the node starts afresh.
    - name: Kill the daemons one at a time
      ansible.builtin.include_tasks: tasks/daemon_killed.yml
      loop: [pacemaker-attrd, pacemaker-schedulerd, pacemaker-fenced, pacemaker-execd, pacemaker-controld, pacemaker-based, pacemakerd, corosync]
      loop_control:
        loop_var: daemon

    - name: Wait until the fenced node has joined again
      steadfast.ha.pacemaker_info:
        expected_nodes: "{{ groups.pacemaker }}"
        wait: 120
      register: daemons_health
      failed_when: daemons_health.problems | length > 0
      delegate_to: "{{ item }}"
      loop: "{{ groups.pacemaker }}"

    - name: Read the package versions
      ansible.builtin.shell:
        cmd: >-
          . /etc/os-release; pacemaker=$(dpkg-query --show --showformat='${Version}' pacemaker); corosync=$(dpkg-query --show
          --showformat='${Version}' corosync); echo "$PRETTY_NAME, pacemaker $pacemaker, corosync $corosync"
      delegate_to: "{{ groups.pacemaker | first }}"
      register: daemons_versions
      changed_when: false

    - name: Write the table of outcomes
      ansible.builtin.template:
        src: tasks/daemons.md.j2
        dest: "{{ scenario_proof }}/daemons.md"
        mode: "0644"
      changed_when: false
      vars:
        runs: "{{ (lookup('ansible.builtin.file', scenario_proof ~ '/report.json') | from_json).runs }}"
