---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Another writer keeps changing the CIB. A patch for an outdated CIB is rejected and computed again. No change may be lost.
- name: Change the CIB while another writer does
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Start a writer in the background
      ansible.builtin.shell:
        cmd: for number in $(seq 25); do crm_attribute --type nodes --node {{ inventory_hostname }} --name background --update $number; sleep 0.1; done
      async: 120
      poll: 0
      register: race_writer
      changed_when: true

    - name: Make a change
      steadfast.ha.pacemaker_cib:
        configuration:
          node_attributes: "{{ {inventory_hostname: {'foreground': '1'}} }}"
        attempts: 40
      register: race_change

    - name: Wait until the writer has finished
      ansible.builtin.async_status:
        jid: "{{ race_writer.ansible_job_id }}"
      register: race_job
      until: race_job.finished
      retries: 60
      delay: 1

    - name: Read both attributes
      ansible.builtin.command:
        argv: [crm_attribute, --type, nodes, --node, "{{ inventory_hostname }}", --name, "{{ item }}", --query, --quiet]
      loop: [background, foreground]
      register: race_values
      changed_when: false

    - name: Record the attempts and both attributes
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: concurrent_writer
        record_data:
          change: "{{ race_change }}"
          attributes: "{{ race_values.results | map(attribute='stdout') | list }}"

    - name: Delete both attributes
      ansible.builtin.command:
        argv: [crm_attribute, --type, nodes, --node, "{{ inventory_hostname }}", --name, "{{ item }}", --delete]
      loop: [background, foreground]
      changed_when: true
