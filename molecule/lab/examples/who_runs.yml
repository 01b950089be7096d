---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Prints who runs Ansible and its modules, and with which code.
- name: Report how Ansible runs
  hosts: all:!lab_clients
  become: true
  gather_facts: false
  tasks:
    - name: Read the environment of a module, and the commands that have started it
      ansible.builtin.shell: |
        env
        pid=$PPID
        while [ "$pid" -gt 1 ]; do
          ps -ww -o args= -p $pid
          pid=$(ps -o ppid= -p $pid)
        done
      register: who_runs_module
      changed_when: false

    - name: Print that, and the process of the controller
      ansible.builtin.debug:
        msg: "REPORT {{ lookup('controller') | combine({'module': who_runs_module.stdout}) | to_json | b64encode }}"
