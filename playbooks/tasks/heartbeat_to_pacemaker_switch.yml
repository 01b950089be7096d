---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until all nodes are members of the cluster
  steadfast.ha.pacemaker_info:
    wait: 60
    tolerates: [maintenance, probes]
  register: from_heartbeat_ready
  failed_when: false

# Every host says the same, before heartbeat is stopped anywhere.
- name: Stop unless all nodes are members of a cluster that is held
  ansible.builtin.assert:
    that: from_heartbeat_unready | length == 0
    fail_msg: "Heartbeat was not stopped, and the cluster was not let go: {{ from_heartbeat_unready | join('; ') }}"
    quiet: true
  vars:
    from_heartbeat_seen: "{{ ansible_play_hosts | map('extract', hostvars, 'from_heartbeat_ready') }}"
    from_heartbeat_unready: >-
      {{ from_heartbeat_members | reject('in', ansible_play_hosts) | map('regex_replace', '$', ' is not in this play, not reached or absent') | list
         + from_heartbeat_seen | map(attribute='problems', default=['a node could not be asked']) | flatten | unique
         + ([] if from_heartbeat_seen | map(attribute='maintenance_mode', default=false) is all else ['a node does not leave its resources alone']) }}

- name: See what addresses the nodes have
  ansible.builtin.setup:
    gather_subset: ['!all', '!min', network]

- name: See which of them hold something
  ansible.builtin.set_fact:
    from_heartbeat_holds: >-
      {{ (ansible_facts['all_ipv4_addresses'] + ansible_facts['all_ipv6_addresses'])
         | select('in', pacemaker_resources | selectattr('vip', 'defined') | map(attribute='vip') | map(attribute='address')
                     | map('regex_replace', '/.*$', '') | list) | list }}

- name: Decide who stops last
  ansible.builtin.set_fact:
    from_heartbeat_last: >-
      {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'from_heartbeat_holds'))) | dict2items
         | selectattr('value') | map(attribute='key') | list | last | default(ansible_play_hosts | last) }}

# Those that hold nothing go first, and nobody notices. What another one holds moves to the last as in any planned hand-over.
- name: Stop heartbeat on all nodes but the last
  ansible.builtin.systemd_service:
    name: heartbeat.service
    state: stopped
    enabled: false
  when: inventory_hostname != from_heartbeat_last

- name: Never start heartbeat there again by itself
  ansible.builtin.systemd_service:
    name: heartbeat.service
    enabled: false
  when: inventory_hostname == from_heartbeat_last

- name: See whether heartbeat has stopped
  ansible.builtin.command:
    argv: [systemctl, is-active, heartbeat.service]
  register: from_heartbeat_state
  changed_when: false
  failed_when: false

# Every host says the same, about all members: one that failed or is out of reach may still hold an address or a filesystem, which the cluster, that
# has not looked for it, would start a second time.
- name: Stop unless heartbeat has stopped on all nodes but the last
  ansible.builtin.assert:
    that: from_heartbeat_running | length == 0
    fail_msg: >-
      The cluster was not let go. Heartbeat may still run on {{ from_heartbeat_running | join(', ') }}: not in this play, not reached, absent, or its
      heartbeat did not stop.
    quiet: true
  vars:
    from_heartbeat_running: >-
      {{ from_heartbeat_members | reject('in', ansible_play_hosts) | list
         + dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['from_heartbeat_state', 'stdout']) | map('default', '')))
           | dict2items | rejectattr('key', 'equalto', from_heartbeat_last) | rejectattr('value', 'equalto', 'inactive')
           | map(attribute='key') | list }}

# That a daemon has stopped does not say that it has let go of what it ran.
- name: Look for what heartbeat has not let go
  ansible.builtin.shell:
    cmd: |
      set -u
      {{ from_heartbeat_look }}
  register: from_heartbeat_kept
  changed_when: false
  failed_when: false
  when: inventory_hostname != from_heartbeat_last

# Every host says the same, again.
- name: Stop unless everything has been let go on all nodes but the last
  ansible.builtin.assert:
    that: from_heartbeat_keepers | length == 0
    fail_msg: >-
      The cluster was not let go: it would start a second time what heartbeat has left behind. {{ from_heartbeat_keepers | join('; ') }}.
      Take that away there (ip address del, umount), see why heartbeat did not, and run this again.
    quiet: true
  vars:
    from_heartbeat_keepers: >-
      {{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'from_heartbeat_kept')
                                  | map(attribute='stdout', default='it could not be asked'))
         | rejectattr(0, 'equalto', from_heartbeat_last) | selectattr(1) | map('join', ': ') | map('regex_replace', '\n', ', ') | list }}

# The outage: from here until the cluster has started what heartbeat has stopped. One command on one node, so that no task's way to
# the node counts.
- name: Stop heartbeat on the last node, and let the cluster go on # noqa: command-instead-of-module - one command, as said above
  ansible.builtin.shell:
    cmd: |
      systemctl stop heartbeat.service || exit 1
      kept=$({{ from_heartbeat_look }})
      if [ -n "$kept" ]; then
        echo "It would start a second time what heartbeat has left behind: $kept. Take that away (ip address del, umount) and run this again." >&2
        exit 1
      fi
      crm_attribute --type crm_config --name maintenance-mode --delete
  register: from_heartbeat_let_go
  changed_when: true
  failed_when: false
  when: inventory_hostname == from_heartbeat_last

# One that was lost meanwhile may have let the cluster go all the same; that shows next.
- name: Stop unless the last node has let the cluster go
  ansible.builtin.assert:
    that: from_heartbeat_answer.rc | default(0) == 0
    fail_msg: "The cluster was not let go on {{ from_heartbeat_last }}. {{ from_heartbeat_answer.stderr | default('') }}"
    quiet: true
  vars:
    from_heartbeat_answer: "{{ hostvars[from_heartbeat_last].from_heartbeat_let_go | default({}) }}"

- name: Wait until the cluster is well
  steadfast.ha.pacemaker_info:
    wait: "{{ pacemaker_operation_timeout | default(120) }}"
    # no reason to go back
    tolerates: [probes, corosync, device, takeover]
  register: from_heartbeat_after
  failed_when: false

# Every host says the same: one that gave its resources back to heartbeat alone would start it beside a cluster that runs them.
- name: Stop unless the cluster is well, seen from all nodes
  ansible.builtin.assert:
    that: from_heartbeat_unwell | length == 0
    fail_msg: "The cluster does not get well: {{ from_heartbeat_unwell | join('; ') }}"
    quiet: true
  vars:
    from_heartbeat_seen: "{{ ansible_play_hosts | map('extract', hostvars, 'from_heartbeat_after') }}"
    from_heartbeat_unwell: >-
      {{ from_heartbeat_seen | map(attribute='problems', default=['a node could not be asked']) | flatten | unique
         + (['it still leaves its resources alone'] if from_heartbeat_seen | map(attribute='maintenance_mode', default=true) is any else []) }}
