---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes a timer of corosync while the cluster serves. One reload applies it.
- name: Watch a change that needs a reload
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: reload

- name: Change a timer of corosync
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &timer
    scenario_totem: {token: 1500, token_coefficient: 500, token_retransmits_before_loss_const: 8}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: reload
    watch_title: A change of corosync.conf, by reload
    watch_text: Tokens are sent again more often
    # an edit moves nothing
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Record the state before the second run
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: reload_rerun_before}

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *timer

- name: Record the state after the second run
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: reload_rerun_after}

- name: Restore the timer
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
