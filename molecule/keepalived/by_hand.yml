---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# keepalived already runs on node3 with a hand-written configuration. The options of the daemon name that file.

- name: Set up node3 by hand
  hosts: node3
  gather_facts: false
  vars: &alone
    keepalived_members: [node3]
    keepalived_scripts: []
    keepalived_instances:
      - {name: VI_1, virtual_router_id: 79, network: "{{ lab_networks.service.ipv4 }}", addresses: [{ip: "{{ lab_networks.service.vips[5] }}", prefix: 24}]}
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Replace the files and the user of the role with site.conf
          at: node3
          shell: |
            systemctl stop keepalived
            rm -r /etc/systemd/system/keepalived.service.d /etc/keepalived/keepalived.conf
            userdel keepalived_script
            echo 'DAEMON_ARGS="-D -f /etc/keepalived/site.conf"' > /etc/default/keepalived
            echo '# see site.conf' > /etc/keepalived/keepalived.conf
            cat > /etc/keepalived/site.conf <<END
            vrrp_instance VI_1 {
              interface eth0
              virtual_router_id 79
              priority 100
              virtual_ipaddress {
                {{ lab_networks.service.vips[5] }}/24
              }
            }
            END
            systemctl daemon-reload
            systemctl start keepalived
        - name: Run the role without consent
          refusal: (?s)node3 runs with /etc/keepalived/site.conf, which this role did not write.*set keepalived_replace_config=true

- name: Replace the hand-written configuration
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars:
    <<: *alone
    target: node3
    keepalived_replace_config: true

- name: Record the state with the new configuration
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: replaced}

- name: Return node3 to its group, and start it before it has its own address
  hosts: node3
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Check that there is one backup of the old file
          at: node3
          shell: test "$(grep -l '^# see site.conf' /etc/keepalived/keepalived.conf.*~ | wc -l)" = 1
        - {name: Return the node to its group, playbook: keepalived, with: {ha_accept: [service-ends]}}
        - name: Start keepalived without the address, then add the address
          at: node3
          shell: |
            systemctl stop keepalived
            ip address del {{ lab_addresses.service }}/24 dev eth0
            systemctl start keepalived
            sleep 1
            ip address add {{ lab_addresses.service }}/24 dev eth0

    - name: Wait until the node is healthy
      steadfast.ha.keepalived_info:
      register: scenario_state
      until: scenario_state.problems | length == 0
      retries: 30
      delay: 1
