---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# An invalid resource is refused before the CIB changes. The scope decides whether an undeclared resource is kept, refused or removed. The
# service must not move.

- name: Watch the scopes
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: scopes

- name: Try an invalid resource
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the configuration
      ansible.builtin.command: &version
        argv: [cibadmin, --query, --scope=configuration]
      register: scopes_before
      changed_when: false

    - name: Name a parameter that the agent does not have
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        case:
          refusal: did you mean 'cidr_netmask'
          resources:
            - {name: wrong, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: "{{ lab_networks.service.vips[3] }}", cidr_netmaks: 24}}

    - name: Read the configuration again
      ansible.builtin.command: *version
      register: scopes_after
      changed_when: false

    - name: Fail if anything was pushed
      ansible.builtin.assert:
        that: scopes_after.stdout == scopes_before.stdout
        fail_msg: A request that was refused changed the configuration.
        quiet: true

- name: Make a resource by hand
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Create the resource with pcs
      ansible.builtin.command:
        argv: [pcs, resource, create, by-hand, "ocf:pacemaker:Dummy"]
      changed_when: true

    - name: Wait until the resource runs
      steadfast.ha.pacemaker_info:
      register: scopes_state
      until: scopes_state.resources['by-hand'].active | default(false)
      retries: 60
      delay: 1

- name: Run the playbook with the default scope
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Refuse the undeclared resource
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Expect a refusal with refuse_on_drift
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        case:
          refusal: by-hand is not declared
          scope: refuse_on_drift

    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
      register: scopes_state

    - name: Fail unless the undeclared resource still runs
      ansible.builtin.assert:
        that: scopes_state.resources['by-hand'].active
        quiet: true

- name: Declare a resource that cannot start
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Try to mount a device that does not exist
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        case:
          refusal: nothing does not run
          resources:
            - {name: nothing, filesystem: {device: /dev/scenario, directory: /srv, type: ext4}}

- name: Remove both resources with the full scope
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_scope: full

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: scopes
    watch_title: A resource made by hand, in each scope
    watch_text: A bad parameter was refused, a resource was made by hand, kept, refused and removed, and so was one that can't run
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Check that only these resources were removed
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
      register: scopes_state

    - name: Fail unless only the declared resources are left
      ansible.builtin.assert:
        that:
          - scopes_state.resources.keys() | sort == ['power', 'steadfast-link-eth0', 'web-server', 'web-vip']
          - scopes_state.problems | length == 0
        fail_msg: "{{ scopes_state.resources.keys() | list }}; {{ scopes_state.problems }}"
        quiet: true
