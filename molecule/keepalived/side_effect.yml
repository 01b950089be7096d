---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Change it while it serves, break it on purpose, run the playbook again. What the drills ask and how they switch power is
# in the demo's drill set, which the inventory brings along.

- name: Try a template that gives all nodes the same priority
  hosts: keepalived
  gather_facts: false
  vars:
    keepalived_config_template: own-keepalived.conf.j2
    scenario_priority: "100"
  tasks:
    - name: See that the daemon runs with the user's template
      ansible.builtin.command:
        argv: [grep, "^[$]VIP=", /etc/keepalived/keepalived.conf]
      changed_when: false

    - name: Expect a refusal
      ansible.builtin.include_tasks: tasks/refused.yml
      loop:
        - words: "node2: keepalived.conf:[0-9]+ .rendered from own-keepalived.conf.j2.: web has the same priority"
          instances: "{{ keepalived_instances }}"
      loop_control:
        loop_var: asked
        label: "{{ asked.words }}"

- name: Watch a change that a reload carries out
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: reload

- name: Check HAProxy more often, and go back to the role's template
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars:
    scenario_haproxy_interval: 1

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: reload
    watch_title: A change of the configuration, by reload
    watch_text: A check runs more often, daemons reloaded
    # An edit moves nothing. An address that leaves is back after three adverts of 200 ms at the soonest, so a client that did
    # not look for less than that has missed nothing.
    watch_budgets: {"*": {outage_ms: 150, blind_ms: 500}, page: {outage_ms: 150, moves: 0, blind_ms: 500}}

- name: Break the group on purpose
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Run the playbook again
  ansible.builtin.import_playbook: again.yml
