---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each daemon of the cluster is killed on the node that serves. What became of it is found out, not predicted; the tests hold it against what
# is written down, and the table daemons.md tells it to people.
- name: Kill each daemon
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Kill one after the other
      ansible.builtin.include_tasks: tasks/daemon_killed.yml
      loop: [pacemaker-attrd, pacemaker-schedulerd, pacemaker-fenced, pacemaker-execd, pacemaker-based, pacemaker-controld, pacemakerd, corosync]
      loop_control:
        loop_var: daemon

    - name: Ask for versions
      ansible.builtin.shell:
        cmd: >-
          . /etc/os-release; pacemaker=$(dpkg-query --show --showformat='${Version}' pacemaker); corosync=$(dpkg-query --show
          --showformat='${Version}' corosync); echo "$PRETTY_NAME, pacemaker $pacemaker, corosync $corosync"
      delegate_to: "{{ groups.pacemaker | first }}"
      register: daemons_versions
      changed_when: false

    - name: Write down what became of each
      ansible.builtin.template:
        src: tasks/daemons.md.j2
        dest: "{{ scenario_proof }}/daemons.md"
        mode: "0644"
      changed_when: false
      vars:
        runs: "{{ (lookup('ansible.builtin.file', scenario_proof ~ '/report.json') | from_json).runs }}"
