---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One more address: a node drops adverts that list others than its own configuration, so nodes that took turns would have a
# second master between them. No node may change its state.

- name: Note who is what since when
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Ask every node
      steadfast.ha.keepalived_info:
      register: step_before

- name: See that none loads it unless all can
  hosts: keepalived
  tasks:
    - name: Look at the files
      ansible.builtin.command: &files
        argv: [sh, -c, "cat /etc/keepalived/* | sha256sum; ls /etc/keepalived; systemctl list-units --all --plain --no-legend 'steadfast-keepalived-[0-9]*'"]
      register: step_files
      changed_when: false

    - name: Take from one what sets its timer
      ansible.builtin.command: mv /usr/bin/systemd-run /usr/bin/systemd-run.away
      when: inventory_hostname == groups.keepalived[1]
      changed_when: true

    - name: Expect that it is called off
      block:
        - name: Ask for one more address
          ansible.builtin.include_role:
            name: steadfast.ha.keepalived
          vars: &more
            scenario_haproxy_interval: 1
            scenario_more_addresses: [{ip: "{{ lab_networks.service.vips[4] }}", prefix: "{{ lab_networks.service.prefix }}"}]

        - name: Note that nobody objected
          ansible.builtin.set_fact:
            step_refusal: ""
      rescue:
        - name: Note what was said
          ansible.builtin.set_fact:
            step_refusal: "{{ ansible_failed_result.msg | default('') }}"

    - name: Put it back
      ansible.builtin.command: mv /usr/bin/systemd-run.away /usr/bin/systemd-run
      when: inventory_hostname == groups.keepalived[1]
      changed_when: true

    - name: Look again
      ansible.builtin.command: *files
      register: step_files_after
      changed_when: false

    - name: Fail unless it was called off on every node, and nothing is left of it
      ansible.builtin.assert:
        that:
          - step_refusal is search('not all were ready for the same moment. ' ~ groups.keepalived[1] ~ ' did not set its timer')
          - step_files_after.stdout == step_files.stdout
        fail_msg: "{{ step_refusal | default('nobody objected', true) }}; {{ step_files.stdout }} became {{ step_files_after.stdout }}"
        quiet: true

- name: Give the balancers one more address
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars: *more

- name: See that it is there, and nobody became master or backup
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Ask every node
      steadfast.ha.keepalived_info:
      register: step_after

    - name: Fail unless nothing but the address changed
      ansible.builtin.assert:
        that:
          - step_after.instances.balancer.addresses | length == 2
          - step_after.problems | length == 0
          - step_after.pid == step_before.pid
          - step_after.held_here == step_before.held_here
          # not the time of its last transition, which a reload renews
          - step_after.instances.balancer.became_master == step_before.instances.balancer.became_master
        fail_msg: "{{ step_before }} became {{ step_after }}"
        quiet: true

- name: Take it away
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars:
    scenario_haproxy_interval: 1

- name: See that it is gone, and again nobody moved
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Ask every node
      steadfast.ha.keepalived_info:
      register: step_last

    - name: Fail unless all is as before
      ansible.builtin.assert:
        that:
          - step_last.instances.balancer.addresses | length == 1
          - step_last.problems | length == 0
          - step_last.held_here == step_before.held_here
          - step_last.instances.balancer.became_master == step_before.instances.balancer.became_master
        fail_msg: "{{ step_before }} became {{ step_last }}"
        quiet: true
