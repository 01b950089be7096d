---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Remove the quorum device, and add it
  ansible.builtin.import_playbook: ../pacemaker/steps.yml
  vars:
    watch_id: without_device
    watch_title: The quorum device goes and comes
    steps:
      - {name: Remove the device, with: {pacemaker_qdevice: {}}}
      - {name: Check that two_node is on, at: node1, shell: corosync-quorumtool -s | grep '2Node Quorate'; rm -r /etc/corosync/qdevice/net/nssdb}
      - {name: Check that corosync-qdevice has not failed, at: node1, shell: "if systemctl is-failed corosync-qdevice; then exit 1; fi"}
      - {name: Add the device, prints: get a certificate from qnetd}
      - {name: Count the votes, at: node1, shell: "corosync-quorumtool -s | grep -E 'Total votes: +3'; if corosync-quorumtool -s | grep 2Node; then exit 1; fi"}
