---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A change that needs a restart. Each node is drained first. The masters come last.

- name: Watch a change that needs a restart
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: restart

- name: Change the unit
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars:
    keepalived_unit_extra: Environment=STEADFAST_SCENARIO=changed

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: restart
    watch_title: A change that needs restarts, node by node
    watch_text: The unit changed, each daemon restarted after a drain
    # One planned move before the master restarts, and none after it.
    watch_budgets:
      "*": "{{ drill_room | float * drill_promised.web.clean_stop }}"
      page: {outage_ms: "{{ drill_room | float * drill_promised.web.clean_stop }}", moves: 1}

- name: Simulate a run that was interrupted between writing and loading a unit
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Edit a unit without a daemon-reload
          at: node3
          shell: echo '# written again' >> /etc/systemd/system/steadfast-keepalived-restart@.path
        - {name: Restore the units, playbook: keepalived}
        - name: Check that systemd has loaded all units
          at: "{{ groups.keepalived }}"
          shell: |
            needs_reload=$(systemctl show --property=NeedDaemonReload --value keepalived.service steadfast-keepalived-restart@nginx.path)
            [[ $needs_reload != *yes* ]]
