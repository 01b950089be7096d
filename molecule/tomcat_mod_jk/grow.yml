---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A worker leaves the inventory and comes back as a new machine, while two users write into their sessions.
- name: Watch a cluster that shrinks
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: shrink}

- name: Remove the worker of the first user
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    target: app2:app3
    tomcat_members: [app2, app3]

- name: Evaluate the removal like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: shrink
    watch_title: A worker taken out of the inventory
    watch_text: It is drained and stopped, then the other two restart one after the other
    watch_budgets: "{{ scenario_planned }}"

- name: Reset the removed worker
  hosts: app1
  gather_facts: false
  tasks:
    - name: Fail unless its Tomcat is stopped and disabled
      ansible.builtin.systemd_service:
        name: steadfast-tomcat@main.service
        state: stopped
        enabled: false
      register: scenario_stopped
      failed_when: scenario_stopped is changed

    - name: Remove the Tomcat instance
      ansible.builtin.include_tasks: tasks/reset_worker.yml

- name: Watch a cluster that grows
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: grow}

- name: Add the worker again
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: grow
    watch_title: A third worker beside two
    watch_text: It starts and gets users, then the other two restart one after the other
    watch_budgets: "{{ scenario_planned }}"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify
