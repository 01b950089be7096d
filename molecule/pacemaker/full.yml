---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The parts that `make test` leaves out. Each part restores the cluster at its end.

- name: Try invalid resources, and each scope with an undeclared resource
  ansible.builtin.import_playbook: scopes.yml

- name: Declare one CIB object of each kind
  ansible.builtin.import_playbook: cib_objects.yml

- name: Change the CIB while another writer does
  ansible.builtin.import_playbook: concurrent_writer.yml

- name: Put the serving node on standby and back
  ansible.builtin.import_playbook: standby.yml

- name: Renew the key
  ansible.builtin.import_playbook: rotate.yml

- name: Change settings that must be equal on all nodes
  ansible.builtin.import_playbook: restart_all.yml

# Pacemaker reads its environment only at its start. The resources keep running.
- name: Make a change that restarts Pacemaker
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: environment
    watch_title: Restarts of pacemaker, one node at a time
    steps:
      - {name: Set an environment variable of Pacemaker, with: {pacemaker_environment: {PCMK_trace_tags: steadfast}}}
      - name: Check that Pacemaker has the variable
        at: &nodes [node1, node2, node3]
        shell: grep -qzx PCMK_trace_tags=steadfast "/proc/$(pidof pacemakerd)/environ"
      - {name: Remove the variable}
      - name: Check that the variable is gone
        at: *nodes
        shell: test "$(grep -cz PCMK_trace_tags "/proc/$(pidof pacemakerd)/environ")" = 0

- name: Upgrade the packages
  ansible.builtin.import_playbook: upgrade.yml

- name: Remove, add and replace a node
  ansible.builtin.import_playbook: members.yml

- name: Rename a host
  ansible.builtin.import_playbook: renamed.yml

- name: Change addresses and links
  ansible.builtin.import_playbook: addresses.yml

- name: Add machines with leftovers
  ansible.builtin.import_playbook: leftovers.yml

- name: Run the playbooks after manual changes
  ansible.builtin.import_playbook: manual_changes.yml

- name: Leave alone what an operator has stopped
  ansible.builtin.import_playbook: manual_stop.yml

- name: Let members log in on each other
  ansible.builtin.import_playbook: ssh_trust.yml

- name: Kill the service until it moves
  ansible.builtin.import_playbook: migration_threshold.yml

- name: Kill each daemon
  ansible.builtin.import_playbook: daemons.yml

- name: Run the game day
  ansible.builtin.import_playbook: ../lab/gameday.yml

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
