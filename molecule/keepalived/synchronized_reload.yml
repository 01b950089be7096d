---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Adds a VIP. A node drops adverts whose addresses differ from its configuration, so a rolling reload would cause a second master.
# No node may change its VRRP state.

- name: Record the state before the change
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: before_new_vip}

- name: Check that no node reloads unless all can
  hosts: keepalived
  vars: &new_vip
    scenario_more_addresses: [{ip: "{{ lab_networks.service.vips[4] }}", prefix: "{{ lab_networks.service.prefix }}"}]
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        scenario_fingerprint: |
          cat /etc/keepalived/* | sha256sum
          ls /etc/keepalived
          systemctl list-units --all --plain --no-legend 'steadfast-keepalived-[0-9]*'
      loop:
        - {name: Hide the program that sets the timer, at: node2, shell: mv /usr/bin/systemd-run /usr/bin/systemd-run.away}
        - name: Try to add the VIP
          refusal: "on node1, node2, node3: .*not all were ready for the same moment. node2 did not set its timer"
          unchanged: true
        - {name: Restore the program, at: node2, shell: mv /usr/bin/systemd-run.away /usr/bin/systemd-run}

- name: Add the VIP
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars: *new_vip

- name: Record the state with the VIP
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: vip_added}

- name: Remove the VIP
  ansible.builtin.import_playbook: steadfast.ha.keepalived

- name: Record the state without the VIP
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: vip_removed}
