---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move the service to node1
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_move
  vars: {ha_resource: web, ha_node: node1}

- name: Leave alone what an operator has stopped or banned
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: stopped
    watch_title: A node that was stopped by hand, and a ban
    steps:
      - {name: Stop a node and ban another one, at: node3, shell: pcs constraint location web avoids node2; pcs cluster stop}
      - name: Change the cluster meanwhile
        with: {pacemaker_scope: full, pacemaker_corosync_logging: {syslog_priority: info}}
        prints: "left alone: location constraint location-web-node2--INFINITY.*node3. corosync.service was stopped by hand and stays stopped"
      - {name: Try to restart the whole cluster, with: {pacemaker_cluster_name: other}, fails: true, prints: would fence node3}
      - {name: Verify without these nodes, playbook: pacemaker_verify, fails: true, prints: "if node1 fails, no other node may run web[^[]*.high: no-takeover"}
      - {name: Clean up without these nodes, playbook: pacemaker_cleanup, with: {ha_node: node1}, prints: "node3 is offline, and cannot take over"}
      - name: Check that the node has the new file and is still stopped, then start it
        at: node3
        shell: |
          grep -q 'syslog_priority: info' /etc/corosync/corosync.conf
          if systemctl is-active corosync; then exit 1; fi
          systemctl start corosync.service pacemaker.service
      - name: Wait for that node
        at: node1
        shell: |
          timeout 120 sh -c 'until crm_mon -1 | grep "Online: . node1 node2 node3"; do sleep 1; done'
      - {name: Verify with one standby, playbook: pacemaker_verify, prints: keep these resources off node2}
      - name: Declare a ban for both standbys
        with: &bans
          pacemaker_locations: [{resource: web, node: node2, score: -INFINITY}, {name: off-node3, resource: web, node: node3, score: -INFINITY}]
      - {name: Verify with the declared bans, playbook: pacemaker_verify, with: *bans, prints: "no other node may run web[^[]*.medium: no-takeover"}
      - {name: Verify with undeclared bans, playbook: pacemaker_verify, with: {pacemaker_settle_timeout: 5}, fails: true, prints: "high: no-takeover"}
      - name: Replace the bans by a rule on an attribute that no agent sets
        at: node1
        shell: |
          attrd_updater --name uplink --update 1
          pcs constraint location web rule constraint-id=uplink score=-INFINITY not_defined uplink
          cibadmin --delete-all --force --xpath '//rsc_location[@rsc="web"][@node]'
      - {name: Verify with that rule, playbook: pacemaker_verify, fails: true, prints: "node1: if node1 fails, no other node may run web"}
      - {name: Remove the rule, with: {pacemaker_absent: [uplink]}, prints: "node2, node3 are ready to take over"}
      - {name: Ban the fence device from two nodes, at: node1, shell: pcs constraint location power avoids node2 node3; crm_resource --wait}
      - {name: Verify with that ban, playbook: pacemaker_verify, fails: true, prints: "cannot fence node1: power does not know that name, or may not run"}
      - {name: Remove that ban, at: node1, shell: "cibadmin --delete-all --force --xpath '//rsc_location[@rsc=\"power\"]'; crm_resource --wait"}
      - {name: Verify the cluster, playbook: pacemaker_verify}
