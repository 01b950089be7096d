---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One of each thing that a cluster's configuration may have: brought, looked at, exported, declared from its export, and taken away, while
# the service stays where it is.

- name: Have what the configuration speaks of
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Have a user of the cluster who is not root
      ansible.builtin.user:
        name: watcher
        groups: [haclient]
        append: true
        system: true

    - name: Have a program for alerts
      ansible.builtin.copy:
        content: |
          #!/bin/sh
          echo "$CRM_alert_kind $CRM_alert_rsc $CRM_alert_task" >> "$CRM_alert_recipient"
        dest: /usr/local/bin/scenario-alert
        mode: "0755"

    - name: Have a file for them
      ansible.builtin.copy:
        content: ""
        dest: /var/log/scenario-told
        owner: hacluster
        group: haclient
        mode: "0640"

- name: Watch a configuration that grows and shrinks
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: everything

- name: Bring one of each
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &everything
    pacemaker_properties:
      stonith-action: "off"
      stonith-timeout: 30s
      placement-strategy: utilization
      enable-acl: "true"
    pacemaker_operation_defaults: {timeout: 25s}
    pacemaker_resources:
      - {name: everywhere-each, agent: "ocf:pacemaker:Dummy"}
      - {name: roles-each, agent: "ocf:pacemaker:Stateful"}
      - {name: at-the-promoted, agent: "ocf:pacemaker:Dummy"}
      - {name: large, agent: "ocf:pacemaker:Dummy", utilization: {memory: 800}}
      - {name: larger, agent: "ocf:pacemaker:Dummy", utilization: {memory: 900}}
      - {name: set-one, agent: "ocf:pacemaker:Dummy"}
      - {name: set-two, agent: "ocf:pacemaker:Dummy"}
      - {name: set-three, agent: "ocf:pacemaker:Dummy"}
      - {name: chain-one, agent: "ocf:pacemaker:Dummy"}
      - {name: chain-two, agent: "ocf:pacemaker:Dummy", meta: {migration-threshold: "3"}}
    pacemaker_groups:
      - {name: chain, members: [chain-one, chain-two]}
    pacemaker_clones:
      - {name: everywhere, resource: everywhere-each}
      - {name: roles, resource: roles-each, promotable: true}
    pacemaker_locations:
      - resource: roles
        rule: {role: Promoted, score: "50", expressions: [{attribute: "#uname", operation: eq, value: node3}]}
      - {resource: chain, rule: {score: "-INFINITY", expressions: [{attribute: site, operation: ne, value: north}]}}
      - {pattern: "^set-", node: node2, score: "10"}
    pacemaker_colocations:
      - {resource: at-the-promoted, with: roles, with_role: Promoted}
      - {score: INFINITY, sets: [{resources: [set-one, set-two, set-three], sequential: true}]}
    pacemaker_orders:
      - {first: roles, first_action: promote, then: at-the-promoted, then_action: start}
      - {sets: [{resources: [set-one, set-two], sequential: false}, {resources: [set-three]}]}
      - {first: everywhere, then: chain, kind: Optional, symmetrical: false}
    pacemaker_node_attributes: {node1: {site: north}, node2: {site: south}, node3: {site: south}}
    # either of the two, not both
    pacemaker_node_utilization: {node1: {memory: 1000}, node2: {memory: 1000}, node3: {memory: 1000}}
    pacemaker_fence_devices:
      - name: power
        agent: fence_steadfast_lab
        nodes: "{{ pacemaker_members }}"
        parameters: &power {ip: "{{ lab_networks.service.router }}", token_file: /etc/steadfast-lab.token}
        operations: &look [{action: monitor, interval: 30s, timeout: 20s}]
      # asked to switch off what the lab does not have, it fails
      - {name: power-first, agent: fence_steadfast_lab, ports: {node1: nobody, node2: nobody, node3: nobody}, parameters: *power, operations: *look}
    pacemaker_fence_levels:
      - {node: node1, level: 1, devices: [power-first]}
      - {node: node1, level: 2, devices: [power]}
      - {node: node2, level: 1, devices: [power-first]}
      - {node: node2, level: 2, devices: [power]}
      - {node: node3, level: 1, devices: [power-first]}
      - {node: node3, level: 2, devices: [power]}
    pacemaker_alerts:
      - {name: told, path: /usr/local/bin/scenario-alert, select: [resources], recipients: [{value: /var/log/scenario-told}]}
    pacemaker_acl_roles:
      - {name: reader, permissions: [{kind: read, xpath: /cib}]}
    pacemaker_acl_users:
      - {name: watcher, roles: [reader]}
    pacemaker_tags:
      - {name: all-of-the-set, members: [set-one, set-two, set-three]}

- name: Look at all of it
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Wait until it is as it was declared
      steadfast.ha.pacemaker_info:
      register: everything
      until:
        - everything.problems | length == 0
        - everything.resources['everywhere-each'].nodes | length == 3
        - "everything.resources['roles-each'].roles == {'node1': 'Unpromoted', 'node2': 'Unpromoted', 'node3': 'Promoted'}"
        - everything.resources['at-the-promoted'].nodes == ['node3']
        - everything.resources['chain-one'].nodes + everything.resources['chain-two'].nodes == ['node1', 'node1']
        - "['set-one', 'set-two', 'set-three'] | map('extract', everything.resources, 'nodes') | flatten | unique == ['node2']"
        - everything.resources.large.nodes != everything.resources.larger.nodes
      retries: 60
      delay: 1

    - name: Read what the alert was told
      ansible.builtin.command:
        argv: [cat, /var/log/scenario-told]
      delegate_to: "{{ everything.resources.large.nodes | first }}"
      register: everything_told
      until: everything_told.stdout is search('resource large start')
      retries: 20
      delay: 1
      changed_when: false

    - name: Read as the user who may read
      ansible.builtin.command:
        argv: [runuser, -u, watcher, --, cibadmin, --query, --scope=configuration]
      register: everything_read
      changed_when: false
      failed_when: "'at-the-promoted' not in everything_read.stdout"

    - name: Write as the same
      ansible.builtin.command:
        argv: [runuser, -u, watcher, --, crm_attribute, --type=crm_config, --name=stop-all-resources, --update=true]
      register: everything_written
      changed_when: false
      failed_when: everything_written.rc == 0

- name: Fence a node by its second device
  hosts: localhost
  gather_facts: false
  vars:
    # any but the one that serves, and the one that is asked
    idle: "{{ groups.pacemaker | reject('in', everything_seen.resources['web-server'].nodes) | last }}"
    asked: "{{ groups.pacemaker | reject('equalto', idle) | first }}"
  tasks:
    - name: Ask who serves
      steadfast.ha.pacemaker_info:
      register: everything_seen
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Have it fenced
      ansible.builtin.command:
        argv: [stonith_admin, "--fence={{ idle }}", --timeout=60]
      delegate_to: "{{ asked }}"
      changed_when: true

    - name: Read what the fencers said
      ansible.builtin.command:
        argv: [journalctl, --unit=pacemaker.service, --output=cat, --since=-2min, "--grep=targeting {{ idle }} using power"]
      delegate_to: "{{ item }}"
      loop: "{{ groups.pacemaker | reject('equalto', idle) }}"
      register: everything_fenced
      changed_when: false
      failed_when: everything_fenced.rc not in [0, 1]

    - name: Fail unless the first device could not, and the second did
      ansible.builtin.assert:
        that:
          - said is search('using power-first returned (?!0)')
          - said is search('using power returned 0')
        fail_msg: "{{ said }}"
        quiet: true
      vars:
        said: "{{ everything_fenced.results | map(attribute='stdout') | join(' ') }}"

    - name: Give it power again
      ansible.builtin.command:
        argv: ["{{ lab_driver }}", power, "on", "{{ idle }}", --lab, "{{ lab_name }}"]
      changed_when: true

    - name: Wait until all is well
      steadfast.ha.pacemaker_info:
        expected_nodes: "{{ groups.pacemaker }}"
        wait: 120
      register: everything_well
      failed_when: everything_well.problems | length > 0
      delegate_to: "{{ asked }}"

- name: Bring the same again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *everything

- name: Declare what an export says
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Read the cluster
      steadfast.ha.pacemaker_info:
        export: true
      register: everything_exported
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Write it down
      ansible.builtin.copy:
        # what the inventory declares by web servers is in the export as resources and a group
        content: "{{ {'pacemaker_web_servers': []} | combine(everything_exported.variables) | to_nice_yaml(sort_keys=false) }}"
        dest: "{{ scenario_proof }}/exported.yml"
        mode: "0600"
      changed_when: false

    - name: Run the playbook with it, where nothing may differ
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python | dirname ~ '/ansible-playbook'] + ansible_inventory_sources | map('regex_replace', '^', '--inventory=')
          + ['steadfast.ha.pacemaker', '--extra-vars', '@' ~ scenario_proof ~ '/exported.yml', '--extra-vars', 'pacemaker_scope=refuse_on_drift'] }}
      environment: {STEADFAST_RUNS: ""}
      register: everything_declared
      changed_when: false
      failed_when: >-
        everything_declared.rc != 0 or everything_exported.not_expressible | length > 0
        or everything_declared.stdout | regex_findall('changed=(\d+)') | unique != ['0']

- name: Take it all away
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_scope: full

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: everything
    watch_title: One of each thing a configuration may have
    watch_text: Clones, roles, sets, rules, levels, an alert, a user who may only read; brought, exported, declared again, taken away
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: See that it is gone, and all else is there
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Ask
      steadfast.ha.pacemaker_info:
      register: everything_gone

    - name: Fail unless only what the inventory declares is left
      ansible.builtin.assert:
        that:
          - everything_gone.resources.keys() | sort == ['power', 'steadfast-link-eth0', 'web-server', 'web-vip']
          - everything_gone.problems | length == 0
        fail_msg: "{{ everything_gone.resources.keys() | list }}; {{ everything_gone.problems }}"
        quiet: true
