---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Variable: from_heartbeat_file
- name: Read heartbeat's files
  ansible.builtin.slurp:
    src: "{{ __playbook.variables.heartbeat_config_dir | default('/etc/ha.d') }}/{{ item }}"
  loop: [ha.cf, haresources]
  register: from_heartbeat_files
  no_log: "{{ ha_no_log | default(true) }}"

- name: Collect haresources of all nodes
  ansible.builtin.set_fact:
    from_heartbeat_texts: "{{ ansible_play_hosts | map('extract', hostvars, ['from_heartbeat_files', 'results', 1, 'content']) | list }}"
  no_log: "{{ ha_no_log | default(true) }}"

- name: Stop if haresources differs between the nodes
  steadfast.ha.cluster_stop:
    msg: "haresources differs between nodes, which heartbeat forbids; make it the same first: {{ ansible_play_hosts_all | join(', ') }}"
  when: from_heartbeat_texts | unique | length > 1

- name: List the scripts in resource.d
  ansible.builtin.find:
    paths: "{{ __playbook.variables.heartbeat_config_dir | default('/etc/ha.d') }}/resource.d"
    file_type: any
  register: from_heartbeat_scripts

- name: Convert ha.cf and haresources to Pacemaker variables
  vars:
    from_heartbeat_conversion: >-
      {{ from_heartbeat_files.results[0].content | b64decode
         | steadfast.ha.heartbeat_to_pacemaker(from_heartbeat_files.results[1].content | b64decode,
                                               from_heartbeat_scripts.files | map(attribute='path') | map('basename') | list) }}
  run_once: true
  block:
    # A file that was reviewed is not overwritten.
    - name: Write the Pacemaker variables to a file for review
      steadfast.ha.on_controller:
        module: ansible.builtin.copy
        arguments:
          content: "{{ from_heartbeat_conversion.text }}"
          dest: "{{ from_heartbeat_file }}"
          mode: "0600"
          force: false

    - name: Show the next steps of the migration
      ansible.builtin.debug:
        msg: >-
          {{ ['Review ' ~ from_heartbeat_file ~ ', declare the fence devices, then run this with -e step=switch. Left to do:']
             + from_heartbeat_conversion.left }}
