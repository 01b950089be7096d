---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A template with CIB XML, a meta attribute of one's own, and both keys: set up, run again, removed, and uninstalled.

- name: Set them up
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &declared
    pacemaker_cib_template: own-cib.xml.j2
    pacemaker_resource_defaults: {owner: shop}
    pacemaker_orders: [{first: web, then: report, kind: Optional}]
    pacemaker_remote_key: "{{ 'the key of Pacemaker Remote in the lab' | b64encode }}"
    pacemaker_fence_xvm_key: "{{ 'the key of fence_xvm in the lab' | b64encode }}"

- name: Record the state with the template
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: template}

- name: Run again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *declared

- name: Check the keys and the CIB
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read owner, mode and size of the keys
      ansible.builtin.command:
        argv: [stat, --format=%U:%G %a %s, /etc/pacemaker/authkey, /etc/cluster/fence_xvm.key]
      register: template_keys
      changed_when: false
      failed_when: template_keys.stdout_lines != ['root:haclient 640 38', 'root:root 400 31']

    - name: Find the objects in the CIB
      ansible.builtin.command:
        argv: [cibadmin, --query, "--xpath={{ item }}"]
      loop: ["//nvpair[@name='owner']", "//rsc_ticket", "//bundle", "//op_defaults//rule"]
      changed_when: false

    - name: Grant the ticket as the warning says, and wait for its resource
      ansible.builtin.shell: crm_ticket --ticket north --grant --activate --force && crm_resource --wait && crm_resource --resource export --locate
      register: template_ticket
      changed_when: true
      failed_when: "'is running on' not in template_ticket.stdout"
      when: inventory_hostname == ansible_play_hosts[0]

- name: Delete a resource of the template, and bring it back
  hosts: localhost
  gather_facts: false
  vars:
    template_variables:
      pacemaker_cib_template: "{{ playbook_dir }}/templates/own-cib.xml.j2"
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Verify without the variable of the template, playbook: pacemaker_verify}
        - {name: Delete a resource, at: node1, shell: pcs resource delete report}
        - {name: Verify without it, playbook: pacemaker_verify, fails: true, prints: "template-resource-missing:report"}
        - {name: Bring it back, with: "{{ template_variables }}"}
        - {name: Verify with it, playbook: pacemaker_verify}
        - {name: Run again, with: "{{ template_variables }}", prints: "node1 : ok=[0-9]+ changed=0 .*node3 : ok=[0-9]+ changed=0 "}

- name: Remove the objects of the template
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_scope: full

- name: Record the state without the template
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: template_removed}

- name: Check that nothing of the template is left
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Read the CIB
      ansible.builtin.command:
        argv: [cibadmin, --query, --scope=configuration]
      register: template_cib
      changed_when: false
      failed_when: template_cib.rc != 0 or template_cib.stdout is search('rsc_ticket|bundle|op_expression|"owner"')

- name: Uninstall
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_uninstall
  vars: {ha_confirm: "yes"}

- name: Check that the keys are gone
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Look for each key
      ansible.builtin.stat:
        path: "{{ item }}"
      loop: [/etc/pacemaker/authkey, /etc/cluster/fence_xvm.key]
      register: template_key
      # Debian's package has made a key of its own, which may come back.
      failed_when: template_key.stat.size | default(4096) != 4096
