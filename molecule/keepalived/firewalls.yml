---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# node3 gets ufw and node1 gets firewalld. Both block by default. VRRP must work through both.

- name: Run the group with ufw and firewalld
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        apt_get: DEBIAN_FRONTEND=noninteractive apt-get --yes --no-install-recommends
      loop:
        - name: Install ufw, and open only the web ports
          at: node3
          shell: |
            {{ apt_get }} install ufw
            ufw allow 80/tcp
            ufw allow 8080/tcp
            ufw --force enable
        # firewalld does not start without the protocol names of netbase. A normal installation has that package.
        - name: Install firewalld, and open only the web ports
          at: node1
          shell: |
            {{ apt_get }} install netbase firewalld
            firewall-cmd --permanent --add-port=80/tcp --add-port=8080/tcp
            firewall-cmd --reload
        - {name: Let the role add its rules, playbook: keepalived}
        - {name: Verify the group, playbook: keepalived_verify}
        - name: Check that ufw allows VRRP from the other members, and has accepted adverts
          at: node3
          shell: |
            ufw status | grep -E 'ALLOW +{{ hostvars.node1.lab_addresses.service }}/vrrp'
            ufw status | grep -E 'ALLOW +{{ hostvars.node2.lab_addresses6.service }}/vrrp'
            iptables --list ufw-user-input --numeric --verbose --exact | grep -E '^ *[1-9][0-9]* .* 112 '
        - name: Check that firewalld allows VRRP from the other members
          at: node1
          shell: |
            policy=$(firewall-cmd --info-policy=steadfast)
            echo "$policy"
            grep -F 'steadfast (active)' <<< "$policy"
            grep '{{ hostvars.node2.lab_addresses.service }}.*protocol value="112" accept' <<< "$policy"
            grep '{{ hostvars.node3.lab_addresses6.service }}.*protocol value="112" accept' <<< "$policy"
        - {name: Remove ufw, at: node3, shell: "ufw disable; {{ apt_get }} purge ufw"}
        # netbase stays: Python depends on it in Debian 13.
        - {name: Remove firewalld, at: node1, shell: "{{ apt_get }} purge firewalld"}
        - {name: Restore the nftables table of the role, playbook: keepalived}
