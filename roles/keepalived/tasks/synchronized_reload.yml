---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Until all nodes have loaded this change, some drop the adverts of the others. A backup tolerates that for three adverts,
# which can be less than a second. Tasks reach the nodes further apart, so a timer on each node waits for the same second.

- name: Read the clock of the node
  ansible.builtin.command:
    # The second argument only records the time of the controller before the task.
    argv: [date, "+%s {{ now(fmt='%s') }}"]
  register: __keepalived_clock
  changed_when: false

- name: Choose the moment of the reload
  ansible.builtin.set_fact:
    __keepalived_now: "{{ now(fmt='%s') }}"
  run_once: true

- name: Reload at that moment
  vars:
    __keepalived_hosts: "{{ __keepalived_plan.details.reloading }}"
    __keepalived_moment: "{{ __keepalived_now | int + 8 + __keepalived_hosts | length }}"
    __keepalived_timer: steadfast-keepalived-{{ __keepalived_now }}
    __keepalived_next_file: "{{ __keepalived_config.conf.path }}.next"
  block:
    - name: Stop if the clock of a node is wrong
      ansible.builtin.assert:
        that: __keepalived_clock.stdout.split()[0] | int in range(__keepalived_clock.stdout.split()[1] | int - 1, __keepalived_now | int + 2)
        fail_msg: >-
          No node has loaded the change. All have to load it at the same moment, but the clock of {{ inventory_hostname }} differs from that of
          the controller by more than a second. Synchronise the clocks (timedatectl, chronyc tracking), then run this again.
        quiet: true

    - name: Write the new configuration beside the present one
      steadfast.ha.node_files:
        files:
          - {path: ["{{ __keepalived_next_file }}"], content: "{{ __keepalived_config.conf.content }}", mode: "0600"}
      diff: false

    - name: Set the timer that loads it
      ansible.builtin.command:
        argv: >-
          {{ ['systemd-run', '--unit=' ~ __keepalived_timer, '--on-calendar=@' ~ __keepalived_moment, '--timer-property=AccuracySec=1ms',
              '/bin/sh', '-c', 'mv "$@" && exec systemctl reload ' ~ keepalived_service_name | quote, 'sh']
             + (['--backup=simple', '--suffix=.' ~ now(fmt='%Y-%m-%d@%H:%M:%S') ~ '~'] if __keepalived_node.needs_backup else [])
             + [__keepalived_next_file, __keepalived_config.conf.path] }}
      register: __keepalived_timer_set
      changed_when: true
      failed_when: false

    # An unreachable node has no exit code, and is not ready either.
    - name: Find the nodes that are not ready
      ansible.builtin.set_fact:
        __keepalived_unready: >-
          {{ __keepalived_hosts | map('extract', hostvars)
             | rejectattr('__keepalived_timer_set.rc', 'in', [0]) | map(attribute='inventory_hostname') | list
             if __keepalived_hosts is subset(ansible_play_hosts) else __keepalived_hosts | reject('in', ansible_play_hosts) | list }}
        __keepalived_is_in_time: "{{ now(fmt='%s') | int < __keepalived_moment | int - 1 }}"
      run_once: true

    - name: Cancel the reload on all nodes
      when: __keepalived_unready | length > 0 or not __keepalived_is_in_time
      block:
        - name: Stop the timer
          ansible.builtin.command:
            argv: [systemctl, stop, "{{ __keepalived_timer }}.timer"]
          changed_when: false
          failed_when: false

        - name: Remove the new configuration
          ansible.builtin.file:
            path: "{{ __keepalived_next_file }}"
            state: absent

        - name: Report that the reload was cancelled
          ansible.builtin.fail:
            msg: >-
              No node has loaded the change, because not all were ready for the same moment:
              {{ (__keepalived_unready | join(', ') ~ ' did not set its timer (systemd-run)') if __keepalived_unready | length > 0
                 else 'it took too long to reach them' }}.
              {{ '' if __keepalived_timer_set.rc == 0 else 'Here: ' ~ (__keepalived_timer_set.stderr | default('', true) or __keepalived_timer_set.msg) }}
              Fix that and run this again.

    - name: Wait until the timer has run
      ansible.builtin.command:
        argv: [systemctl, show, --property=LoadState, --value, "{{ __keepalived_timer }}.timer"]
      register: __keepalived_timer_state
      until: __keepalived_timer_state.stdout == 'not-found'
      retries: "{{ 30 + __keepalived_hosts | length }}"
      delay: 1
      changed_when: false

    - name: Read whether the reload has failed
      ansible.builtin.command:
        argv: [systemctl, is-failed, "{{ __keepalived_timer }}.service"]
      register: __keepalived_is_failed
      changed_when: false
      failed_when: false

    - name: Fail if the reload has failed
      ansible.builtin.assert:
        that: __keepalived_is_failed.rc != 0
        fail_msg: >-
          keepalived did not load the change that the other nodes have loaded, so it drops their adverts. See
          'journalctl -u {{ __keepalived_timer }} -u {{ keepalived_service_name }}' on this node, fix the cause, and reload keepalived at once.
        quiet: true
