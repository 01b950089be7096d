---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A failed service restarts on its node. It moves when it reaches its migration-threshold. After the failure-timeout, the failures expire
# and the service stays on the new node.
- name: Watch a service that fails again and again
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: threshold

- name: Kill the service twice
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Find the serving node
      steadfast.ha.pacemaker_info:
      register: threshold_before
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Kill the service
      ansible.builtin.command: &kill
        argv: [systemctl, kill, --signal=KILL, nginx.service]
      delegate_to: "{{ threshold_before.resources['web-server'].nodes | first }}"
      changed_when: true

    # the monitor runs every 10 s
    - name: Wait until the service has failed and runs again
      steadfast.ha.pacemaker_info:
      register: threshold_once
      until:
        - threshold_once.failures | selectattr('resource', 'equalto', 'web-server') | length > 0
        - threshold_once.resources['web-server'].active
        - not threshold_once.resources['web-server'].failed
      retries: 60
      delay: 1
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Kill the service again
      ansible.builtin.command: *kill
      delegate_to: "{{ threshold_before.resources['web-server'].nodes | first }}"
      changed_when: true

    - name: Wait until the service has moved
      steadfast.ha.pacemaker_info:
      register: threshold_twice
      until:
        - threshold_twice.resources['web-server'].active
        - threshold_twice.resources['web-server'].nodes != threshold_before.resources['web-server'].nodes
      retries: 60
      delay: 1
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Wait until the failures have expired
      steadfast.ha.pacemaker_info:
        wait: 120
      register: threshold_after_expiry
      failed_when: threshold_after_expiry.problems | length > 0
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Record where the resources ran
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: migration_threshold
        record_data:
          before: "{{ threshold_before.resources }}"
          once: "{{ threshold_once.resources }}"
          twice: "{{ threshold_twice.resources }}"
          after_expiry: "{{ threshold_after_expiry.resources }}"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: threshold
    watch_title: A service that fails twice
    watch_text: nginx was killed twice on the node that served; the first time it was started again, the second time it moved
    # each time until the next monitor, 10 s, and a stop and a start
    watch_budgets:
      "*": "{{ drill_room | float * drill_promised.planned_move }}"
      page: {outage_ms: "{{ drill_room | float * 2 * (10000 + drill_promised.planned_move) }}", moves: 1, blind_ms: "{{ drill_blind_ms }}"}
