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
      - {name: See a pair without it, at: node1, shell: corosync-quorumtool -s | grep '2Node Quorate'; rm -r /etc/corosync/qdevice/net/nssdb}
      - {name: See that its client has not failed, at: node1, shell: "if systemctl is-failed corosync-qdevice; then exit 1; fi"}
      - {name: Add the device, says: get a certificate from qnetd}
      - {name: See three votes, at: node1, shell: "corosync-quorumtool -s | grep -E 'Total votes: +3'; if corosync-quorumtool -s | grep 2Node; then exit 1; fi"}
