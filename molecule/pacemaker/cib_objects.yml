---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Declares one CIB object of each kind, checks them, exports them, applies the export, and removes them. The service must not move.

- name: Create the user and the files that the configuration needs
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Create an unprivileged cluster user
      ansible.builtin.user:
        name: watcher
        groups: [haclient]
        append: true
        system: true

    - name: Install an alert agent
      ansible.builtin.copy:
        content: |
          #!/bin/sh
          echo "$CRM_alert_kind $CRM_alert_rsc $CRM_alert_task" >> "$CRM_alert_recipient"
        dest: /usr/local/bin/scenario-alert
        mode: "0755"

    - name: Create the log file of the alerts
      ansible.builtin.copy:
        content: ""
        dest: /var/log/scenario-alerts
        owner: hacluster
        group: haclient
        mode: "0640"

- name: Watch a configuration that grows and shrinks
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: objects

- name: Declare one object of each kind
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &objects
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
    # a node has room for only one of `large` and `larger`
    pacemaker_node_utilization: {node1: {memory: 1000}, node2: {memory: 1000}, node3: {memory: 1000}}
    pacemaker_fence_devices:
      - name: power
        agent: fence_steadfast_lab
        nodes: "{{ pacemaker_members }}"
        parameters: &power {ip: "{{ lab_networks.service.router }}", token_file: /etc/steadfast-lab.token}
        operations: &monitor [{action: monitor, interval: 30s, timeout: 20s}]
      # This device fails, because the lab has no such machine.
      - {name: power-first, agent: fence_steadfast_lab, ports: {node1: none1, node2: none2, node3: none3}, parameters: *power, operations: *monitor}
    pacemaker_fence_levels:
      - {node: node1, level: 1, devices: [power-first]}
      - {node: node1, level: 2, devices: [power]}
      - {node: node2, level: 1, devices: [power-first]}
      - {node: node2, level: 2, devices: [power]}
      - {node: node3, level: 1, devices: [power-first]}
      - {node: node3, level: 2, devices: [power]}
    pacemaker_alerts:
      - {name: log-alert, path: /usr/local/bin/scenario-alert, select: [resources], recipients: [{value: /var/log/scenario-alerts}]}
    pacemaker_acl_roles:
      - {name: reader, permissions: [{kind: read, xpath: /cib}]}
    pacemaker_acl_users:
      - {name: watcher, roles: [reader]}
    pacemaker_tags:
      - {name: all-of-the-set, members: [set-one, set-two, set-three]}

- name: Check the declared objects
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Wait until the resources run as declared
      steadfast.ha.pacemaker_info:
      register: objects
      until:
        - objects.problems | length == 0
        - objects.resources['everywhere-each'].nodes | length == 3
        - "objects.resources['roles-each'].roles == {'node1': 'Unpromoted', 'node2': 'Unpromoted', 'node3': 'Promoted'}"
        - objects.resources['at-the-promoted'].nodes == ['node3']
        - objects.resources['chain-one'].nodes + objects.resources['chain-two'].nodes == ['node1', 'node1']
        - "['set-one', 'set-two', 'set-three'] | map('extract', objects.resources, 'nodes') | flatten | unique == ['node2']"
        - objects.resources.large.nodes != objects.resources.larger.nodes
      retries: 60
      delay: 1

    - name: Read the log of the alerts
      ansible.builtin.command:
        argv: [cat, /var/log/scenario-alerts]
      delegate_to: "{{ objects.resources.large.nodes | first }}"
      register: objects_alert_log
      until: objects_alert_log.stdout is search('resource large start')
      retries: 20
      delay: 1
      changed_when: false

    - name: Read the CIB as the read-only user
      ansible.builtin.command:
        argv: [runuser, -u, watcher, --, cibadmin, --query, --scope=configuration]
      register: objects_read
      changed_when: false
      failed_when: "'at-the-promoted' not in objects_read.stdout"

    - name: Fail if the read-only user can write
      ansible.builtin.command:
        argv: [runuser, -u, watcher, --, crm_attribute, --type=crm_config, --name=stop-all-resources, --update=true]
      register: objects_written
      changed_when: false
      failed_when: objects_written.rc == 0

- name: Fence a node by its second device
  hosts: localhost
  gather_facts: false
  vars:
    # Fence a node that does not serve. Another node sends the request.
    idle: "{{ groups.pacemaker | reject('in', objects_state.resources['web-server'].nodes) | last }}"
    requester: "{{ groups.pacemaker | reject('equalto', idle) | first }}"
  tasks:
    - name: Find the serving node
      steadfast.ha.pacemaker_info:
      register: objects_state
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Fence the idle node
      ansible.builtin.command:
        argv: [stonith_admin, "--fence={{ idle }}", --timeout=60]
      delegate_to: "{{ requester }}"
      changed_when: true

    - name: Read the logs of the fencers
      ansible.builtin.command:
        argv: [journalctl, --unit=pacemaker.service, --output=cat, --since=-2min, "--grep=targeting {{ idle }} using power"]
      delegate_to: "{{ item }}"
      loop: "{{ groups.pacemaker | reject('equalto', idle) }}"
      register: objects_fenced
      changed_when: false
      failed_when: objects_fenced.rc not in [0, 1]

    - name: Record the logs of the fencers
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: fence_levels
        record_data:
          log: "{{ objects_fenced.results | map(attribute='stdout') | join(' ') }}"

    - name: Power the node on
      ansible.builtin.command:
        argv: ["{{ lab_driver }}", power, "on", "{{ idle }}", --lab, "{{ lab_name }}"]
      changed_when: true

    - name: Wait until the cluster is healthy
      steadfast.ha.pacemaker_info:
        expected_nodes: "{{ groups.pacemaker }}"
        wait: 120
      register: objects_health
      failed_when: objects_health.problems | length > 0
      delegate_to: "{{ requester }}"

- name: Declare the same objects again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *objects

- name: Apply an export of the cluster
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Read the cluster
      steadfast.ha.pacemaker_info:
        export: true
      register: objects_exported
      delegate_to: "{{ groups.pacemaker | first }}"

    - name: Save the export
      ansible.builtin.copy:
        # The export has the web servers of the inventory as resources and a group.
        content: "{{ {'pacemaker_web_servers': []} | combine(objects_exported.variables) | to_nice_yaml(sort_keys=false) }}"
        dest: "{{ scenario_proof }}/exported.yml"
        mode: "0600"
      changed_when: false

    - name: Run the playbook with the export, and expect no change of the cluster
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python | dirname ~ '/ansible-playbook'] + ansible_inventory_sources | map('regex_replace', '^', '--inventory=')
          + ['steadfast.ha.pacemaker', '--extra-vars', '@' ~ scenario_proof ~ '/exported.yml', '--extra-vars', 'pacemaker_scope=refuse_on_drift'] }}
      environment: {STEADFAST_RUNS: ""}
      register: objects_declared
      vars:
        # The export declares the same objects in other variables, and steadfast-health keeps what is declared.
        objects_health_updates: "{{ ('update steadfast-health' in objects_declared.stdout) | int }}"
      changed_when: false
      failed_when: >-
        objects_declared.rc != 0 or objects_exported.not_expressible | length > 0
        or objects_declared.stdout | regex_findall('changed=(\d+)') | map('int') | max > objects_health_updates | int

- name: Remove the objects
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_scope: full

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: objects
    watch_title: One CIB object of each kind
    watch_text: Clones, roles, sets, rules, levels, an alert, a read-only user; declared, exported, declared again, removed
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Record the state after the removal
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: objects_removed}
