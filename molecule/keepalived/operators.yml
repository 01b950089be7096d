---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the playbooks after manual changes
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        lab: env STEADFAST_LAB={{ hostvars.node1.lab_name }} {{ hostvars.node1.lab_driver }}
        on_all: for node in node1 node2 node3; do {{ lab }} exec $node -- sh -ec
      loop:
        - {name: Stop and disable the last backup, at: node3, shell: systemctl disable --now keepalived}
        - name: Change the group meanwhile
          playbook: keepalived
          with: {scenario_haproxy_interval: 2}
          prints: node3 write nothing.*node3. keepalived.service was stopped by hand and stays stopped
        - name: Check that the node has the new file and is still stopped, then start it
          at: node3
          shell: |
            grep -q 'interval 2' /etc/keepalived/keepalived.conf
            if systemctl is-active keepalived || systemctl is-enabled keepalived; then exit 1; fi
            systemctl start keepalived
        - {name: Undo the change, playbook: keepalived, with: {scenario_haproxy_interval: 1}, prints: node3 reload nothing}

        - name: Let all web servers answer with an error
          shell: |
            {{ on_all }} 'echo "server { listen 8000; return 502; }" > /etc/nginx/conf.d/error.conf; systemctl reload nginx'; done
        - {name: Verify with the error, playbook: keepalived_verify, fails: true, prints: "not served by nginx: [^ ]*:8000: HTTP status 502"}
        - {name: Repair the web servers, shell: "{{ on_all }} 'rm /etc/nginx/conf.d/error.conf; systemctl reload nginx'; done"}

        - name: Let the balancers of the backups listen on loopback only
          shell: |
            {{ on_all }} '[ $0 = node2 ] || { sed -i "s/bind :8080/bind 127.0.0.1:8080/" /etc/haproxy/haproxy.cfg; systemctl restart haproxy; }' $node; done
        - name: Verify with these balancers
          playbook: keepalived_verify
          fails: true
          prints: "node1, node3: it could not serve balancer: haproxy does not listen"
        - {name: Try to drain the master, playbook: keepalived_drain, with: {ha_node: node2}, fails: true, prints: Nothing was changed}
        - name: Repair the balancers
          shell: |
            {{ on_all }} '[ $0 = node2 ] || { sed -i "s/bind 127.0.0.1:/bind :/" /etc/haproxy/haproxy.cfg; systemctl restart haproxy; }' $node; done

        - {name: Make the files look as if written by hand, shell: "{{ on_all }} 'sed -i.role /^#/d /etc/keepalived/keepalived.conf'; done"}
        - {name: Verify such a group, playbook: keepalived_verify, prints: ready to take over}
        - name: Add an instance without an address, with another router id on each node
          shell: |
            {{ on_all }} 'printf "vrrp_instance routes {\ninterface eth0\nvirtual_router_id 20${0#node}\nadvert_int 1\n}\n" >> /etc/keepalived/keepalived.conf
              systemctl reload keepalived' $node; done
            {{ on_all }} 'timeout 60 sh -c "until journalctl -u keepalived | grep -q routes.*MASTER; do sleep 1; done"'; done
        - {name: Verify with that instance, playbook: keepalived_verify, fails: true, prints: routes has 3 masters.*routes differs in virtual_router_id}
        - name: Put the files back
          shell: "{{ on_all }} 'mv /etc/keepalived/keepalived.conf.role /etc/keepalived/keepalived.conf; systemctl reload keepalived'; done"

        - name: Move the configuration into an included file, and cut a backup off
          shell: |
            {{ on_all }} 'cd /etc/keepalived; mkdir conf.d; mv keepalived.conf conf.d/a.conf
              echo "include /etc/keepalived/conf.d/*.conf" > keepalived.conf; systemctl reload keepalived'; done
            {{ lab }} partition node3 node1,node2
            {{ lab }} exec node3 -- timeout 60 sh -c 'until ip address | grep -F {{ hostvars.node1.lab_networks.service.vips[0] }}/; do sleep 1; done'
        - {name: Verify with two masters, playbook: keepalived_verify, fails: true, prints: web has 2 masters}
        - name: Heal the partition, and restore the files
          shell: |
            {{ lab }} heal
            {{ on_all }} 'cd /etc/keepalived; mv conf.d/a.conf keepalived.conf; rmdir conf.d; systemctl reload keepalived'; done
        - {name: Install a check that only root may run, shell: "{{ on_all }} 'install -m 700 /bin/true /usr/local/bin/private-check'; done"}
        - name: Plan to use that check
          playbook: keepalived
          options: [--check]
          with:
            keepalived_scripts:
              - {name: chk_nginx, command: /usr/local/bin/private-check}
              - {name: chk_haproxy, service: haproxy.service}
          fails: true
          prints: the user keepalived_script may not run /usr/local/bin/private-check.*script-cannot-run
        - name: Mistype an address
          playbook: keepalived
          with: {keepalived_instances: [{name: web, virtual_router_id: 51, addresses: [{ip: 192.0.2.300}]}]}
          fails: true
          prints: "keepalived_instances.*192.0.2.300.* is not an IP address"
