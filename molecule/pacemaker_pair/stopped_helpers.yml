---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Leave pcsd and the client of the quorum device stopped
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Stop pcsd and corosync-qdevice, the latter with a failure
          at: node2
          shell: |
            mkdir -p /run/systemd/system/corosync-qdevice.service.d
            printf '[Service]\nExecStopPost=/bin/false\n' > /run/systemd/system/corosync-qdevice.service.d/fail.conf
            systemctl daemon-reload
            systemctl stop pcsd corosync-qdevice
            rm /run/systemd/system/corosync-qdevice.service.d/fail.conf
            systemctl daemon-reload
            systemctl is-failed corosync-qdevice
        - name: Run the playbook
          prints: &warnings "node2: pcsd.service was stopped by hand.*node2: corosync-qdevice.service was stopped by hand"
        - {name: Verify the cluster, playbook: pacemaker_verify, prints: *warnings}
        - name: Check that both are still stopped, then start them
          at: node2
          shell: if systemctl is-active pcsd corosync-qdevice; then exit 1; fi; systemctl start pcsd corosync-qdevice
        - {name: Verify the cluster again, playbook: pacemaker_verify}
