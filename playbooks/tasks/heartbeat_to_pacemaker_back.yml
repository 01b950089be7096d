---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Variables: from_heartbeat_members; from_heartbeat_is_held, true where it is certain that the cluster has never been let go
- name: See whether heartbeat's files are still there
  ansible.builtin.stat:
    path: "{{ heartbeat_config_dir | default('/etc/ha.d') }}/haresources"
  register: from_heartbeat_files

# Said on all hosts alike, here and below, so that no host's own state decides about it alone.
- name: Refuse when the bridge is burnt
  ansible.builtin.assert:
    that: from_heartbeat_burnt | length == 0
    fail_msg: >-
      There is no way back: heartbeat's files are not on {{ from_heartbeat_burnt | join(', ') }}. Nothing was given back. A node that never had them is taken
      out of the cluster first, by removing it from the group and running steadfast.ha.pacemaker.
    quiet: true
  vars:
    from_heartbeat_burnt: >-
      {{ ansible_play_hosts | reject('in', ansible_play_hosts | map('extract', hostvars)
         | selectattr('from_heartbeat_files.stat.exists', 'defined') | selectattr('from_heartbeat_files.stat.exists')
         | map(attribute='inventory_hostname') | list) | list }}

- name: See what services there are
  ansible.builtin.service_facts:

# A cluster that runs on where nobody looks takes over what is stopped here, and heartbeat would start it a second time.
- name: Stop unless all members are here
  ansible.builtin.assert:
    that: from_heartbeat_is_held | default(false) or from_heartbeat_missing | length == 0
    fail_msg: >-
      The cluster was left as it is, and heartbeat was not started: the cluster may run its resources on {{ from_heartbeat_missing | join(', ') }}, which
      failed, was not reached or is not in this play. {{ from_heartbeat_remedy }}
    quiet: true
  vars:
    from_heartbeat_missing: >-
      {{ from_heartbeat_members | reject('in', pacemaker_absent_members | default([])) | reject('in', ansible_play_hosts) | list }}
    from_heartbeat_remedy: >-
      Fix that, or stop the cluster there by hand (systemctl disable --now pacemaker corosync-qdevice corosync) or power it off, and only then name it:
      -e '{{ {'pacemaker_absent_members': from_heartbeat_missing} | to_json }}'. Then run this for all members with -e step=back.

- name: Choose who speaks for the cluster
  ansible.builtin.set_fact:
    from_heartbeat_asked_to_stop: >-
      {{ (from_heartbeat_members | reject('in', pacemaker_absent_members | default([])) | list + ansible_play_hosts) | unique }}
    from_heartbeat_asked: "{{ from_heartbeat_clusters | dict2items | selectattr('value', 'equalto', 'running') | map(attribute='key') | first | default('') }}"
    from_heartbeat_is_running: >-
      {{ 'running' in ansible_play_hosts | map('extract', hostvars, ['ansible_facts', 'services', 'heartbeat.service', 'state']) | map('default', '') }}
  vars:
    from_heartbeat_clusters: >-
      {{ dict(ansible_play_hosts | zip(ansible_play_hosts
         | map('extract', hostvars, ['ansible_facts', 'services', 'pacemaker.service', 'state']) | map('default', ''))) }}

# One that is still held has started nothing, and must not begin now beside a heartbeat that runs. One that runs the resources stops them first, and is
# held again before it rests: it would otherwise start them beside heartbeat when it is built the next time.
- name: Take the resources from the cluster
  when:
    - inventory_hostname == from_heartbeat_asked
    - not from_heartbeat_is_running
    - not from_heartbeat_is_held | default(false)
  block:
    # before a maintenance ends: a cluster that was held and has not looked for anything would start everything first
    - name: Let nothing run
      ansible.builtin.command:
        argv: [crm_attribute, --type, crm_config, --name, stop-all-resources, --update, 'true']
      changed_when: true

    - name: End a maintenance, in which nothing would stop
      steadfast.ha.pacemaker_node:
        action: unmaintenance

    - name: Wait until all has stopped
      ansible.builtin.command:
        argv: [crm_resource, --wait, "--timeout={{ pacemaker_operation_timeout | default(120) }}s"]
      changed_when: false

    - name: Hold the cluster
      ansible.builtin.command:
        argv: "{{ ['crm_attribute', '--type', 'crm_config', '--name'] + item }}"
      loop:
        - [maintenance-mode, --update, 'true']
        - [enable-startup-probes, --update, 'false']
        - [stop-all-resources, --delete]
      changed_when: true
  rescue:
    # heartbeat has to come back all the same; a cluster that is not in maintenance stops its resources when it is stopped
    - name: Say that the cluster could not be asked
      ansible.builtin.debug:
        msg: >-
          The cluster does not do what it is asked, so it is just stopped. Before another switch, remove /var/lib/pacemaker/cib on all nodes.
          {{ ansible_failed_result.msg | default('') }}

# All at once, so that nothing moves from node to node.
- name: Stop the cluster
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  # the client of a quorum device asks for corosync when it starts, also at the next boot
  loop: [pacemaker.service, corosync-qdevice.service, corosync.service]
  # one that another unit only speaks of is listed as well
  when:
    - item in ansible_facts['services']
    - ansible_facts['services'][item].status | default('') != 'not-found'

- name: See whether the cluster has stopped
  ansible.builtin.command:
    argv: [systemctl, is-active, pacemaker.service, corosync.service]
  register: from_heartbeat_cluster
  changed_when: false
  failed_when: false

# A pacemaker that has failed may have left what it ran. In check mode nothing has stopped.
- name: Stop unless the cluster has stopped on all members
  ansible.builtin.assert:
    that: from_heartbeat_is_held | default(false) or from_heartbeat_doubted | length == 0
    fail_msg: >-
      Heartbeat was not started: the cluster may still run its resources on {{ from_heartbeat_doubted | join(', ') }}, where it did not stop or which could
      not be asked. {{ from_heartbeat_remedy }}
    quiet: true
  when: not ansible_check_mode
  vars:
    from_heartbeat_stopped: >-
      {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['from_heartbeat_cluster', 'stdout']) | map('default', '')))
         | dict2items | selectattr('value', 'ansible.builtin.match', '(inactive|unknown)\n(inactive|unknown|failed)$') | map(attribute='key') | list }}
    from_heartbeat_doubted: "{{ from_heartbeat_asked_to_stop | reject('in', from_heartbeat_stopped) | list }}"
    from_heartbeat_remedy: >-
      Stop it there by hand (systemctl disable --now pacemaker corosync-qdevice corosync; systemctl reset-failed pacemaker once nothing of it is left), or
      power the machine off and name it: -e '{{ {'pacemaker_absent_members': from_heartbeat_doubted} | to_json }}'. Then run this for all members with
      -e step=back.

# A cluster that could not be asked may have stopped and left something. Heartbeat adopts or takes away addresses that it finds; a filesystem that is still
# mounted on one node it would mount on another. The files say which they are.
- name: Look for filesystems that were left mounted
  when:
    - not from_heartbeat_is_running
    - not from_heartbeat_is_held | default(false)
    - not ansible_check_mode
  block:
    - name: Read what heartbeat is to mount
      ansible.builtin.slurp:
        src: "{{ heartbeat_config_dir | default('/etc/ha.d') }}/{{ item }}"
      loop: [ha.cf, haresources]
      register: from_heartbeat_read
      no_log: "{{ ha_no_log | default(true) }}"

    - name: See what is mounted
      ansible.builtin.shell:
        cmd: |
          set -u
          for directory in {{ from_heartbeat_directories | map('quote') | join(' ') }}; do
            ! mountpoint -q "$directory" || echo "$directory"
          done
      register: from_heartbeat_mounted
      changed_when: false
      failed_when: false
      vars:
        from_heartbeat_directories: >-
          {{ (from_heartbeat_read.results[0].content | b64decode
              | steadfast.ha.heartbeat_to_pacemaker(from_heartbeat_read.results[1].content | b64decode)).variables.pacemaker_resources | default([])
             | selectattr('filesystem', 'defined') | map(attribute='filesystem.directory') | list }}

    - name: Stop unless all filesystems have been let go
      ansible.builtin.assert:
        that: from_heartbeat_keepers | length == 0
        fail_msg: >-
          Heartbeat was not started: it would mount a second time what was left behind. {{ from_heartbeat_keepers | join('; ') }}. Take that away there
          (umount), or power the machine off and name it in pacemaker_absent_members. Then run this for all members with -e step=back.
        quiet: true
      vars:
        from_heartbeat_keepers: >-
          {{ from_heartbeat_asked_to_stop | reject('in', ansible_play_hosts) | map('regex_replace', '$', ': it could not be asked') | list
             + ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['from_heartbeat_mounted', 'stdout'])
                                        | map('default', 'it could not be asked'))
               | selectattr(1) | map('join', ': ') | map('regex_replace', '\n', ', ') | list }}

- name: Start heartbeat
  ansible.builtin.systemd_service:
    name: heartbeat.service
    state: started
    enabled: true
