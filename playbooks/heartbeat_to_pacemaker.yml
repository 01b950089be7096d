---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The way up from a heartbeat pair to a pacemaker cluster on the same nodes, which have to be in the inventory group "pacemaker".
#   1. ansible-playbook steadfast.ha.heartbeat_to_pacemaker
#      reads ha.cf and haresources of a node and writes pacemaker_from_heartbeat.yml beside the inventory. Review it, and say there or in the
#      inventory how nodes are fenced. Nothing is changed on the nodes.
#   2. ansible-playbook steadfast.ha.heartbeat_to_pacemaker -e step=switch
#      builds the cluster beside the running heartbeat, holds it still, and then lets it take the resources over: the one outage. When it does
#      not get well, heartbeat is started again.
#   3. ansible-playbook steadfast.ha.heartbeat_to_pacemaker -e step=back       at any time before step 4
#      Needs all members, for one that is not seen may run everything. One that is off for certain: -e '{"pacemaker_absent_members": ["db3"]}'
#   4. ansible-playbook steadfast.ha.heartbeat_to_pacemaker -e step=finish     removes heartbeat's files
# Another file: -e reviewed=/path/to/file.yml. Other hosts: -e target=GROUP.
- name: Refuse what is no step
  hosts: "{{ target | default('pacemaker') }}"
  gather_facts: false
  tasks:
    - name: Refuse what is no step
      ansible.builtin.assert:
        that: (step | default('convert')) in ['convert', 'switch', 'back', 'finish']
        fail_msg: "step={{ step | default('convert') }}: has to be convert, switch, back or finish."
        quiet: true
      run_once: true

- name: Convert
  hosts: "{{ target | default('pacemaker') }}"
  become: true
  gather_facts: false
  vars:
    from_heartbeat_file: "{{ reviewed | default(inventory_dir ~ '/pacemaker_from_heartbeat.yml') }}"
  tasks:
    - name: Write the variables of the cluster for review
      ansible.builtin.include_tasks: tasks/heartbeat_to_pacemaker_convert.yml
      when: (step | default('convert')) == 'convert'

- name: Build the cluster beside heartbeat
  hosts: "{{ ((step | default('convert')) == 'switch') | ternary(target | default('pacemaker'), 'all:!all') }}"
  become: true
  vars:
    from_heartbeat_file: "{{ reviewed | default(inventory_dir ~ '/pacemaker_from_heartbeat.yml') }}"
    # the cluster knows its resources and leaves them alone: heartbeat still runs them
    pacemaker_maintenance: true
  pre_tasks:
    - name: Take the variables that were reviewed
      ansible.builtin.include_vars:
        file: "{{ from_heartbeat_file }}"

    - name: See what runs
      ansible.builtin.service_facts:

    - name: Refuse unless heartbeat runs on all nodes
      ansible.builtin.assert:
        that: from_heartbeat_idle | length == 0
        fail_msg: >-
          Heartbeat does not run on {{ from_heartbeat_idle | join(', ') }}, so there is nothing to take over there. Nothing was changed. If a switch was
          interrupted, run this with -e step=back first.
        quiet: true
      vars:
        from_heartbeat_idle: >-
          {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['ansible_facts', 'services', 'heartbeat.service', 'state'])
                                           | map('default', ''))) | dict2items | rejectattr('value', 'equalto', 'running') | map(attribute='key') | list }}
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ pacemaker_members }}"
        # heartbeat is still needed, and perhaps once more
        __node_openings_of_play:
          - {name: heartbeat, protocol: udp, port: "{{ heartbeat_udpport | default(694) }}", from: "{{ pacemaker_members }}"}
    - role: steadfast.ha.pacemaker

- name: Hand over
  hosts: "{{ ((step | default('convert')) == 'switch') | ternary(target | default('pacemaker'), 'all:!all') }}"
  become: true
  gather_facts: false
  vars:
    from_heartbeat_members: &members "{{ pacemaker_members | default(groups[pacemaker_group | default(target | default('pacemaker'))]) }}"
    # a line for each address that a node has and each filesystem that is mounted there, of those that the cluster is about to start
    from_heartbeat_look: |
      for address in {{ (pacemaker_resources | selectattr('vip', 'defined') | map(attribute='vip.address') | list
                         + pacemaker_web_servers | default([]) | map(attribute='address') | list)
                        | map('regex_replace', '/.*$', '') | map('quote') | join(' ') }}; do
        seen=$(ip -oneline address show to "$address") || seen=unknown
        [ -z "$seen" ] || echo "$address"
      done
      for directory in {{ pacemaker_resources | selectattr('filesystem', 'defined') | map(attribute='filesystem.directory') | map('quote') | join(' ') }}; do
        ! mountpoint -q "$directory" || echo "$directory"
      done
  tasks:
    - name: Let the cluster take over, and heartbeat again if that fails
      when: not ansible_check_mode
      block:
        - name: Stop heartbeat and let the cluster start its resources
          ansible.builtin.include_tasks: tasks/heartbeat_to_pacemaker_switch.yml
      rescue:
        - name: Give everything back to heartbeat
          ansible.builtin.include_tasks: tasks/heartbeat_to_pacemaker_back.yml
          vars:
            # all members were seen to leave everything alone, and nobody has come to the command that ends it
            from_heartbeat_is_held: >-
              {{ from_heartbeat_members | map('extract', hostvars, ['from_heartbeat_ready', 'maintenance_mode']) | map('default', false) is all
                 and ansible_play_hosts_all | map('extract', hostvars, 'from_heartbeat_let_go') | select('defined') | length == 0 }}

        - name: Say what happened
          ansible.builtin.fail:
            msg: "The cluster did not take over, so heartbeat has its resources again. {{ ansible_failed_result.msg | default('') }}"

    # Not above: a cluster that runs everything is no reason to go back. Every host asks, so that one that is lost now does not leave it undone.
    - name: Let the cluster look where resources run before it starts them, as it does otherwise
      ansible.builtin.command:
        argv: [crm_attribute, --type, crm_config, --name, enable-startup-probes, --delete]
      changed_when: true
      when: not ansible_check_mode

- name: Go back
  hosts: "{{ ((step | default('convert')) == 'back') | ternary(target | default('pacemaker'), 'all:!all') }}"
  become: true
  gather_facts: false
  vars:
    from_heartbeat_members: *members
  tasks:
    - name: Give everything back to heartbeat
      ansible.builtin.include_tasks: tasks/heartbeat_to_pacemaker_back.yml

- name: Finish
  hosts: "{{ ((step | default('convert')) == 'finish') | ternary(target | default('pacemaker'), 'all:!all') }}"
  become: true
  gather_facts: false
  vars:
    from_heartbeat_members: *members
  tasks:
    - name: Look at the cluster
      steadfast.ha.pacemaker_info:
      register: from_heartbeat_now

    # Every host says the same: there is a way back only while no node has lost its files.
    - name: Refuse to burn the bridge while the cluster is not well
      ansible.builtin.assert:
        that: from_heartbeat_unwell | length == 0
        fail_msg: "Heartbeat's files stay on all nodes, so that there is a way back: {{ from_heartbeat_unwell | join('; ') }}"
        quiet: true
      vars:
        from_heartbeat_seen: "{{ ansible_play_hosts | map('extract', hostvars, 'from_heartbeat_now') }}"
        from_heartbeat_unwell: >-
          {{ from_heartbeat_members | reject('in', ansible_play_hosts) | map('regex_replace', '$', ' failed, was not reached or is not in this play')
             | list + from_heartbeat_seen | map(attribute='problems') | flatten | unique
             + (['the cluster leaves its resources alone (maintenance-mode)'] if from_heartbeat_seen | map(attribute='maintenance_mode') is any else []) }}

    - name: Remove heartbeat's files
      ansible.builtin.file:
        path: "{{ heartbeat_config_dir | default('/etc/ha.d') }}/{{ item }}"
        state: absent
      # the first one is what the way back looks for
      loop: [haresources, ha.cf, authkeys]
