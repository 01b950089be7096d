---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Remove a member that has passwords and keys
  hosts: localhost
  gather_facts: false
  vars:
    lab: "env STEADFAST_LAB={{ hostvars.node1.lab_name }} {{ hostvars.node1.lab_driver }}"
    leaving_password: only-members-know-this
    leaving_secrets:
      pacemaker_resources: [{name: vault, agent: "ocf:pacemaker:Dummy"}]
      pacemaker_secrets: {vault: {passwd: "{{ leaving_password }}"}}
    leaving_removal: {target: "node1,node2", pacemaker_members: [node1, node2], pacemaker_removed_members: [node3]}
    # Ansible writes each command into the journal. So the pattern must not match itself.
    leaving_search: grep --recursive --files-with-matches --devices=skip '{{ leaving_password | replace('-', '[-]') }}' /etc /root /var/lib /var/log
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Declare a password, with: "{{ leaving_secrets }}"}
        - name: Copy a key for fence_xvm by hand, so that no record has it
          at: [node1, node2, node3]
          shell: mkdir -p /etc/cluster; echo the key of fence_xvm in the lab | install -m 0400 /dev/stdin /etc/cluster/fence_xvm.key
        - {name: Check that node3 has the password, at: node3, shell: "{{ leaving_search }} | grep -cE '/cib/cib.xml$|/pacemaker.log$' | grep 2"}
        - name: Remove node3
          with: "{{ leaving_secrets | combine(leaving_removal) }}"
          prints: node3 keeps your own files for the fence devices.*/etc/steadfast-lab.token
        - name: Check that node3 has no password, no key and no CIB
          at: node3
          shell: |
            if {{ leaving_search }}; then exit 1; fi
            if find /etc/cluster /etc/corosync /var/lib/pacemaker -type f | grep -E 'authkey|xvm|/cib|/pe-'; then exit 1; fi
        - {name: Add node3 again, with: "{{ leaving_secrets }}"}
        - {name: Run again, with: "{{ leaving_secrets }}", prints: "node1 : ok=[0-9]+ changed=0 .*node3 : ok=[0-9]+ changed=0 "}
        - {name: Stop the cluster on node3, at: node3, shell: pcs cluster stop}
        - {name: Switch node3 off, shell: "{{ lab }} power off node3"}
        - name: Remove node3, which cannot be reached
          with: "{{ leaving_secrets | combine(leaving_removal) }}"
          prints: node3 has left the cluster, and still has its secrets.*pacemaker_rotate.*passwd of vault.*fence_xvm.key on each hypervisor.*lab.token
        - {name: Switch node3 on, shell: "{{ lab }} power on node3"}
        - {name: Remove the key, at: [node1, node2, node3], shell: rm -r /etc/cluster}
        - {name: Add node3 again and remove the resource, with: {pacemaker_absent: [vault], ha_accept: [service-ends]}}
        - {name: Verify the cluster, playbook: pacemaker_verify}
