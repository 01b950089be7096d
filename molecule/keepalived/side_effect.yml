---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes the group while it serves, runs the drills, and runs the playbook again. The inventory links to the drill set of the demo, which
# defines the probes and the power commands.

- name: Try a template that gives all nodes the same priority
  hosts: keepalived
  gather_facts: false
  vars:
    keepalived_config_template: own-keepalived.conf.j2
    scenario_priority: "100"
  tasks:
    - name: Check that the configuration comes from the user's template
      ansible.builtin.command:
        argv: [grep, "^[$]VIP=", /etc/keepalived/keepalived.conf]
      changed_when: false

    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "node2, node3: keepalived.conf:[0-9]+ .rendered from own-keepalived.conf.j2.: web has the same priority"}

- name: Watch a change that needs a reload
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: reload

- name: Check HAProxy more often, and go back to the role's template
  ansible.builtin.import_playbook: steadfast.ha.keepalived

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: reload
    watch_title: A change of the configuration, by reload
    watch_text: A check runs more often, daemons reloaded
    # A reload must move nothing. A VIP that leaves is back after three adverts of 200 ms at the earliest. So a shorter gap in the probes
    # cannot hide a move.
    watch_budgets: {"*": {outage_ms: 150, blind_ms: 500}, page: {outage_ms: 150, moves: 0, blind_ms: 500}}

- name: Run the drills
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Run the playbook again
  ansible.builtin.import_playbook: again.yml
  vars: {rerun_id: drills_rerun}
