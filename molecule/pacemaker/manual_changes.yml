---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the playbooks after manual changes and after an interrupted run
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: operators
    watch_title: Runs after manual changes and an interrupted run
    steps:
      - {name: Enable maintenance mode, playbook: pacemaker_maintenance}
      - name: Declare a resource meanwhile
        with: {pacemaker_resources: [&extra {name: extra, agent: "ocf:pacemaker:Dummy"}]}
        prints: "maintenance-mode is on: nothing fails over"
      - {name: Disable maintenance mode, playbook: pacemaker_maintenance, with: {maintenance: false}, prints: "holds [^;]*extra"}
      - {name: Move the resource, playbook: pacemaker_move, with: &first {ha_resource: extra, ha_node: node1}}
      - {name: Move the resource by hand for an hour, at: node1, shell: crm_resource --move -r extra -N node2 --lifetime PT1H; crm_resource --wait}
      - {name: Try to undo that move, playbook: pacemaker_move, with: *first, fails: true, prints: "cli-prefer-extra: extra on node2.*until.*pacemaker_clear"}
      - {name: Clear that move, playbook: pacemaker_clear, with: {ha_resource: extra}}
      - name: Move the resource by hand for ten seconds
        at: node1
        shell: |
          if cibadmin -Q | grep cli-prefer; then exit 1; fi
          crm_resource --move -r extra -N node1 --lifetime PT10S; sleep 11; crm_resource --wait
      - {name: Move the resource after that time, playbook: pacemaker_move, with: {ha_resource: extra, ha_node: node2}, prints: "node2 holds [^;]*extra"}
      - {name: Put the resource into a group, with: &group {pacemaker_resources: [*extra], pacemaker_groups: [{name: extras, members: [extra]}]}}
      - name: Stop the group, and switch its management off
        at: node1
        shell: pcs resource disable extras --wait; pcs resource meta extras is-managed=false maintenance=true
      - {name: Run the playbook with that group, with: *group}
      - name: Check that the three attributes were kept, then remove the group
        at: node1
        shell: |
          test "$(cibadmin --query --xpath '//group[@id="extras"]/meta_attributes' | grep -cE 'target-role|is-managed|maintenance')" = 3
          pcs resource ungroup extras
      - name: Simulate a run that was interrupted between stop and start
        at: node1
        shell: crm_attribute -t crm_config -n maintenance-mode --id=steadfast-maintenance-mode -v true; crm_resource --wait; pcs cluster stop --all
      - {name: Finish that run, with: {pacemaker_absent: [extra], ha_accept: [service-ends]}, prints: an interrupted run has left it on}
      - {name: Verify the cluster, playbook: pacemaker_verify}
