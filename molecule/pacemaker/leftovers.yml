---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move the service to node1
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_move
  vars: {ha_resource: web, ha_node: node1}

- name: Add machines that have old cluster files
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: leftovers
    watch_title: Machines with leftovers join
    steps:
      - {name: Make a resource and stop a node, at: node3, shell: "pcs resource create deleted ocf:pacemaker:Dummy --wait; pcs cluster stop"}
      - name: Remove the node while it is down, and the resource
        with: {target: "node1,node2", pacemaker_members: [node1, node2], pacemaker_absent: [deleted], ha_accept: [service-ends]}
      - name: Start the removed node with its old files
        at: node3
        shell: systemctl start pacemaker; timeout 120 sh -c 'until crm_mon -1 | grep "DC. node3"; do sleep 1; done'
      - {name: Add the node again, prints: "node3 stop, and set its files aside.*it has files of this cluster, but is not a"}
      - name: Check the quorum, and that the resource stays deleted
        at: node1
        shell: "corosync-quorumtool -s | grep -E 'Flags: +Quorate *$'; if crm_resource --list-raw | grep deleted; then exit 1; fi"
      - name: Try to remove a running node without consent
        with: {target: "node1,node2", pacemaker_members: [node1, node2]}
        fails: true
        prints: "node3 runs in the cluster, but is no longer a member.*pacemaker_removed_members.*node1 : ok=[0-9]+ changed=0"
      - {name: Remove node3 with consent, with: {target: "node1,node2", pacemaker_members: [node1, node2], pacemaker_removed_members: [node3]}}
      - {name: Check that two_node is on, at: node1, shell: corosync-quorumtool -s | grep '2Node Quorate'}
      - name: Give the machine the CIB of another cluster
        at: node3
        shell: |
          cd /var/lib/pacemaker/cib
          cibadmin --empty | sed 's/ epoch="[0-9]*"/ epoch="5000"/' > cib.xml
          sed -i 's|<resources/>|<resources><primitive id="former" class="ocf" provider="pacemaker" type="Dummy"/></resources>|' cib.xml
          chown hacluster:haclient cib.xml
      - {name: Try to add the node with the foreign CIB, fails: true, prints: "node3 has an old CIB .*5000, resources former.*pacemaker_reset_members"}
      - name: Give the machine the corosync.conf of another cluster
        at: node3
        shell: |
          printf '%s\n' 'totem {' 'cluster_name: former' '}' 'nodelist {' 'node {' 'name: x1' 'nodeid: 1' 'ring0_addr: 192.0.2.1' '}' \
            'node {' 'name: node3' 'nodeid: 2' 'ring0_addr: 192.0.2.2' '}' '}' > /etc/corosync/corosync.conf
          corosync-keygen
      - {name: Try to add the node with that file, fails: true, prints: "node3 has the corosync.conf of another cluster .*former.* with x1, node3"}
      - {name: Add the node with pacemaker_reset_members, with: &reset {pacemaker_reset_members: [node3]}, prints: node1 holds web-vip}
      - name: Check that its files are kept, and not used
        at: node3
        shell: grep -q former /var/lib/pacemaker/cib.*/cib.xml; grep -q former /etc/corosync/corosync.conf.*; if cibadmin -Q | grep former; then exit 1; fi
      - {name: Leave the variable set, with: *reset, prints: Nothing to do}
