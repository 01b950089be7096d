---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move the service to the node whose addresses will change
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_move
  vars: {ha_resource: web, ha_node: node2}

- name: Give a member other addresses
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: addresses
    watch_title: Other addresses and links
    first: "{{ lab_networks.cluster.vips[20] }}"
    second: "{{ lab_networks.service.vips[20] }}"
    usual: "{{ hostvars.node2.lab_addresses.cluster }}"
    steps:
      - name: Try an address that the node does not have
        with: &second {scenario_addresses: {node2: ["{{ usual }}", "{{ second }}"]}}
        fails: true
        prints: node2 does not have {{ second }}
      - name: Add two addresses
        at: node2
        shell: ip address add {{ first }}/{{ lab_networks.cluster.prefix }} dev eth1; ip address add {{ second }}/{{ lab_networks.service.prefix }} dev eth0
      - {name: Change the address on one of two links, with: *second, prints: "link 1 of node2 is .*, will be {{ second }}"}
      - {name: Remove that link, with: &one {scenario_links: 1, pacemaker_links: []}, prints: reload corosync on all nodes}
      - name: Change the address on the only link, and a timer
        with: {<<: *one, scenario_addresses: {node2: ["{{ first }}"]}, pacemaker_totem: {token: 2500}}
      - name: Check that corosync uses the new address and timer
        at: node1
        shell: corosync-cfgtool -n | grep '{{ first }}.* connected'; corosync-cmapctl -g totem.token | grep 2500
      - {name: Restore the address and the timer, with: *one}
      - {name: Add the second link again, prints: reload corosync on all nodes}
      - name: Remove the two addresses
        at: node2
        shell: ip address flush to {{ first }}; ip address flush to {{ second }}; [ "$(corosync-cfgtool -s | grep -c '^LINK')" = 2 ]
