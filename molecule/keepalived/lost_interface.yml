---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# keepalived 2.2.7 does not use an interface that is created again. 2.3.3 does, and needs no restart.

- name: Take the interface of the adverts away, and give it back
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        is_lost: "{{ hostvars.node1.lab_release == 'bookworm' }}"
        network: "{{ hostvars.node1.lab_networks.service }}"
        replace_interface: |
          addresses=$(ip -o address show dev eth0 scope global | awk '{print $4}' |
            grep -vF -e {{ network.vips[0] }}/ -e {{ network.vips[1] }}/ -e {{ network.vips6[0] }}/)
          ip netns add away
          ip link set eth0 netns away
          sleep 1
          ip -n away link set eth0 netns 1
          ip netns delete away
          for address in $addresses; do ip address add $address dev eth0; done
          ip link set eth0 up
          sleep 4
      loop:
        - {name: Replace the interface of a backup, at: node3, shell: "{{ replace_interface }}"}
        - name: Verify with that backup
          playbook: keepalived_verify
          fails: "{{ is_lost | bool }}"
          prints: "{{ 'node3: web neither hears nor sends adverts: keepalived has lost eth0' if is_lost | bool else 'ready to take over' }}"
        - {name: Replace the other interfaces, at: [node2, node1], shell: "{{ replace_interface }}"}
        - name: Repair the group
          playbook: keepalived
          prints: "{{ 'node1 restart.*it has lost the interface eth0' if is_lost | bool else 'node1 .* changed=0' }}"
        - {name: Run again, playbook: keepalived, prints: node1 .* changed=0.*node2 .* changed=0.*node3 .* changed=0}
