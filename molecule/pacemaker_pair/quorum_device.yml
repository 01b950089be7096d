---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop and start qnetd
  ansible.builtin.import_playbook: ../pacemaker/steps.yml
  vars:
    watch_id: qnetd
    watch_title: Loss of qnetd
    steps:
      - {name: Stop qnetd, at: arbiter, shell: systemctl stop corosync-qnetd.service}
      - name: Check that the nodes keep their quorum with two of three votes
        at: [node1, node2]
        shell: |
          timeout 120 sh -c 'until corosync-quorumtool -s | grep -E "Total votes: +2"; do sleep 1; done'
          corosync-quorumtool -s | grep -E 'Quorate: +Yes'
      - {name: Start qnetd, at: arbiter, shell: systemctl start corosync-qnetd.service}
      - name: Wait until there are three votes
        at: [node1, node2]
        shell: |
          timeout 120 sh -c 'until corosync-quorumtool -s | grep -E "Total votes: +3"; do sleep 1; done'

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
          prints: "node2: corosync-qdevice.service was stopped by hand.*node2: pcsd.service was stopped by hand"
        - {name: Verify the cluster, playbook: pacemaker_verify, fails: true, prints: "stopped by hand[^[]*.high: quorum-device-unusable"}
        - name: Check that both are still stopped, then start them
          at: node2
          shell: if systemctl is-active pcsd corosync-qdevice; then exit 1; fi; systemctl start pcsd corosync-qdevice
        - {name: Verify the cluster again, playbook: pacemaker_verify}

# Changes a setting of the quorum device while the pair serves. corosync reloads, then corosync-qdevice restarts on one node at a time. The
# last part of this file restores the setting.
- name: Predict another timeout of the device
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Remove the prediction of an earlier run
      ansible.builtin.file:
        path: "{{ scenario_proof }}/predicted"
        state: absent

    - name: Run the playbook in check mode
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python | dirname ~ '/ansible-playbook'] + ansible_inventory_sources | map('regex_replace', '^', '--inventory=')
          + ['steadfast.ha.pacemaker', '--check', '--extra-vars', 'scenario_device_timeout=2500'] }}
      environment: {STEADFAST_RUNS: "{{ scenario_proof }}/predicted"}
      changed_when: false

- name: Check that check mode has changed nothing
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Fail unless corosync-qdevice has the old timeout
      ansible.builtin.command: &device
        argv: [corosync-qdevice-tool, -s, -v]
      register: device_status
      changed_when: false
      failed_when: device_status.stdout is not search('HB interval:\s+2000ms')

- name: Watch another timeout of the device
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: device

- name: Change the timeout
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &other
    scenario_device_timeout: 2500

- name: Check that corosync-qdevice has the new timeout
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the status of corosync-qdevice
      ansible.builtin.command: *device
      register: device_status
      changed_when: false
      failed_when: device_status.stdout is not search('HB interval:\s+2500ms') or device_status.stdout is not search('State:\s+Connected')

    - name: Wait until there are three votes
      ansible.builtin.command:
        argv: [corosync-quorumtool, -s]
      register: pair_quorum
      until: pair_quorum.stdout is search('Total votes:\s+3')
      retries: 90
      delay: 1
      changed_when: false

- name: Run the playbook again with that timeout
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *other

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: device
    watch_title: Another timeout of the quorum device
    watch_text: corosync was reloaded, and corosync-qdevice restarted one node at a time
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Remove the quorum device, and add it
  ansible.builtin.import_playbook: ../pacemaker/steps.yml
  vars:
    watch_id: without_device
    watch_title: The quorum device is removed and added
    steps:
      - {name: Remove the device, with: {pacemaker_qdevice: {}}}
      - {name: Check that two_node is on, at: node1, shell: corosync-quorumtool -s | grep '2Node Quorate'; rm -r /etc/corosync/qdevice/net/nssdb}
      - {name: Check that corosync-qdevice has not failed, at: node1, shell: "if systemctl is-failed corosync-qdevice; then exit 1; fi"}
      - {name: Add the device, prints: get a certificate from qnetd}
      - {name: Count the votes, at: node1, shell: "corosync-quorumtool -s | grep -E 'Total votes: +3'; if corosync-quorumtool -s | grep 2Node; then exit 1; fi"}
