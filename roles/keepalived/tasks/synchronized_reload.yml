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

- name: Check the clocks, and choose the moment of the reload
  steadfast.ha.keepalived_schedule:
    system: keepalived
  register: __keepalived_schedule
  run_once: true

- name: Reload keepalived at the chosen time
  vars:
    __keepalived_moment: "{{ __keepalived_schedule.moment }}"
    __keepalived_timer: steadfast-keepalived-{{ __keepalived_moment }}
    __keepalived_next_file: "{{ __keepalived_config.conf.path }}.next"
  block:
    - name: Stop if the clock of a node is wrong
      ansible.builtin.fail:
        msg: "{{ __keepalived_schedule.error }}"
      when: __keepalived_schedule.error | length > 0

    - name: Write the new configuration beside the present one
      steadfast.ha.node_files:
        files:
          - {path: ["{{ __keepalived_next_file }}"], content: "{{ __keepalived_config.conf.content }}", mode: "0600"}
      diff: false

    - name: Set a timer that loads the new keepalived.conf
      ansible.builtin.command:
        argv: >-
          {{ ['systemd-run', '--unit=' ~ __keepalived_timer, '--on-calendar=@' ~ __keepalived_moment, '--timer-property=AccuracySec=1ms',
              '/bin/sh', '-c', 'mv "$@" && exec systemctl reload ' ~ keepalived_service_name | quote, 'sh']
             + (['--backup=simple', '--suffix=.' ~ now(fmt='%Y-%m-%d@%H:%M:%S') ~ '~'] if __keepalived_node.needs_backup else [])
             + [__keepalived_next_file, __keepalived_config.conf.path] }}
      register: __keepalived_timer_set
      changed_when: true
      failed_when: false

    - name: Check that all nodes have set their timers in time
      steadfast.ha.keepalived_schedule:
        system: keepalived
        moment: "{{ __keepalived_moment }}"
      register: __keepalived_timers
      run_once: true

    - name: Cancel the reload on all nodes
      when: __keepalived_timers.error | length > 0
      block:
        - name: Stop the reload timer
          ansible.builtin.command:
            argv: [systemctl, stop, "{{ __keepalived_timer }}.timer"]
          changed_when: false
          failed_when: false

        - name: Remove the new configuration
          steadfast.ha.node_files:
            files:
              - {path: ["{{ __keepalived_next_file }}"], state: absent}

        - name: Report that the reload was cancelled
          ansible.builtin.fail:
            msg: "{{ __keepalived_timers.error }}"

    # Otherwise the next task prints "FAILED - RETRYING" in each good run.
    - name: Wait for the chosen time
      ansible.builtin.wait_for:
        timeout: "{{ [__keepalived_moment | int + 1 - now(fmt='%s') | int, 0] | max }}"

    - name: Wait until the reload timer has run
      ansible.builtin.command:
        argv: [systemctl, show, --property=LoadState, --value, "{{ __keepalived_timer }}.timer"]
      register: __keepalived_timer_state
      until: __keepalived_timer_state.stdout == 'not-found'
      retries: "{{ 30 + __keepalived_plan.details.reloading | length }}"
      delay: 1
      changed_when: false

    - name: Read whether the reload has failed
      ansible.builtin.command:
        argv: [systemctl, is-failed, "{{ __keepalived_timer }}.service"]
      register: __keepalived_is_failed
      changed_when: false
      failed_when: not __keepalived_is_failed.stdout | default('')

    - name: Fail if the reload has failed
      ansible.builtin.assert:
        that: __keepalived_is_failed.rc != 0
        fail_msg: >-
          keepalived did not load the change that the other nodes have loaded, so it drops their adverts. See
          'journalctl -u {{ __keepalived_timer }} -u {{ keepalived_service_name }}' on this node, fix the cause, and reload keepalived at once.
        quiet: true
