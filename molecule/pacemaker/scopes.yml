---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What can't work is refused before anything is pushed; what somebody made by hand stays, is refused, or goes, as the scope says. In all
# of it, the service stays where it is.

- name: Watch the scopes
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: scopes

- name: Ask for what can't be
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Note the version of the configuration
      ansible.builtin.command: &version
        argv: [cibadmin, --query, --scope=configuration]
      register: scopes_before
      changed_when: false

    - name: Name a parameter that the agent does not have
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked:
          words: did you mean 'cidr_netmask'
          resources:
            - {name: wrong, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: "{{ lab_networks.service.vips[3] }}", cidr_netmaks: 24}}

    - name: Note it again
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
    - name: Have pcs make it
      ansible.builtin.command:
        argv: [pcs, resource, create, by-hand, "ocf:pacemaker:Dummy"]
      changed_when: true

    - name: Wait until it runs
      steadfast.ha.pacemaker_info:
      register: scopes_made
      until: scopes_made.resources['by-hand'].active | default(false)
      retries: 60
      delay: 1

- name: Leave it alone
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Refuse it
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Name the scope that allows nothing else
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked:
          words: by-hand is not declared
          scope: refuse_on_drift

    - name: Look for it
      steadfast.ha.pacemaker_info:
      register: scopes_kept

    - name: Fail unless it still runs
      ansible.builtin.assert:
        that: scopes_kept.resources['by-hand'].active
        quiet: true

- name: Bring what can't run
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Mount what there is not
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked:
          words: nothing does not run
          resources:
            - {name: nothing, filesystem: {device: /dev/scenario, directory: /srv, type: ext4}}

- name: Take both away
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_scope: full

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: scopes
    watch_title: A resource made by hand, in each scope
    watch_text: A bad parameter was refused, a resource was made by hand, kept, refused and removed, and so was one that can't run
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: See that it is gone, and all else is there
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask
      steadfast.ha.pacemaker_info:
      register: scopes_gone

    - name: Fail unless only the declared resources are left
      ansible.builtin.assert:
        that:
          - scopes_gone.resources.keys() | sort == ['power', 'steadfast-link-eth0', 'web-server', 'web-vip']
          - scopes_gone.problems | length == 0
        fail_msg: "{{ scopes_gone.resources.keys() | list }}; {{ scopes_gone.problems }}"
        quiet: true
