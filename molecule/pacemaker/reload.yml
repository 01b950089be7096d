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
  vars:
    scenario_totem: {token: 1500, token_coefficient: 500, token_retransmits_before_loss_const: 8}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: reload
    watch_title: A change of corosync.conf, by reload
    watch_text: Tokens are sent again more often
    # an edit moves nothing
    watch_budgets: "{{ drill_allowed.untouched }}"
