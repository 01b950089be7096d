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
    - name: Name a parameter that the agent does not have
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "did you mean 'cidr_netmask'", unchanged: true}
        pacemaker_resources:
          - {name: wrong, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: "{{ lab_networks.service.vips[3] }}", cidr_netmaks: 24}}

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
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: by-hand is not declared}
        pacemaker_scope: refuse_on_drift

- name: Record the state with the undeclared resource
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: undeclared_resource}

- name: Declare a resource that cannot start
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Try to mount a device that does not exist
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: "(?s)TAKEN BACK.*start of nothing failed.*The former state serves again"}
        pacemaker_resources:
          - {name: nothing, filesystem: {device: /dev/scenario, directory: /srv, type: ext4}}

- name: Remove the resource made by hand, with the full scope
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_scope: full

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: scopes
    watch_title: A resource made by hand, in each scope
    watch_text: A bad parameter was refused, a resource was made by hand, kept, refused and removed, and one that can't run was taken back
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Record the state after the removal
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: resources_removed}
