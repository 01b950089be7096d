---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Until all nodes have loaded this change, some drop the adverts of the others. A backup tolerates that for three adverts,
# which can be less than a second. Tasks reach the nodes further apart, so a timer on each node waits for the same second.

- name: Reload keepalived at one moment
  vars:
    __keepalived_moment: "{{ __keepalived_schedule.moment }}"
    __keepalived_timer: steadfast-keepalived-{{ __keepalived_moment }}
    __keepalived_file: "{{ __keepalived_config.conf.path }}"
    # Takes the new file as its argument.
    __keepalived_load: >-
      mv {{ now(fmt='--backup=simple --suffix=.%Y-%m-%d@%H:%M:%S~') if __cluster_steps.reload_together.needs_backup else '' }}
      "$@" {{ __keepalived_file | quote }} && exec systemctl reload {{ __keepalived_config.service_name | quote }}
  block:
    - name: Write the new configuration beside the present one
      steadfast.ha.node_files:
        files:
          - {path: ["{{ __keepalived_file }}.next"], content: "{{ __keepalived_config.conf.content }}", mode: "0600"}
      diff: false

    - name: Read the clock of the node
      ansible.builtin.command:
        # The second argument only records the time of the controller before the task.
        argv: [date, "+%s {{ now(fmt='%s') }}"]
      register: __keepalived_clock
      changed_when: false

    - name: Check the clocks, and choose the moment of the reload
      steadfast.ha.keepalived_schedule:
        step: clocks
      register: __keepalived_schedule
      run_once: true

    - name: Set the timers, or cancel all
      when: __keepalived_schedule.error | length == 0
      # If a lost node ended the play, the timers of the others would still run.
      ignore_unreachable: true
      any_errors_fatal: false
      block:
        - name: Set a timer that loads the new keepalived.conf
          ansible.builtin.shell: >-
            systemd-run --unit={{ __keepalived_timer }} --on-calendar=@{{ __keepalived_moment }} --timer-property=AccuracySec=1ms
            /bin/sh -c {{ __keepalived_load | quote }} sh {{ __keepalived_file | quote }}.next >&2 && date +%s
          register: __keepalived_timer_set
          changed_when: true
          failed_when: false

        - name: Check that all nodes have set their timers in time
          steadfast.ha.keepalived_schedule:
            step: timers
          register: __keepalived_timers
          run_once: true

        - name: Cancel the reload on all nodes
          when: __keepalived_timers.error | length > 0
          block:
            # A timer that has fired has started its service. When that has ended, the file shows what it did.
            - name: Stop the reload timer, and read whether that came in time
              ansible.builtin.shell: |
                timer={{ __keepalived_timer }}
                systemctl stop "$timer.timer"
                while systemctl is-active --quiet "$timer.timer" "$timer.service"; do sleep 0.1; done
                if [ -e {{ __keepalived_file | quote }}.next ]; then echo cancelled; else echo loaded; fi
              register: __keepalived_cancelled
              changed_when: false
              failed_when: false

            - name: Check whether a node loads the change anyway
              steadfast.ha.keepalived_schedule:
                step: cancellation
              register: __keepalived_cancellation
              run_once: true

            - name: Load the new keepalived.conf, because another node does
              ansible.builtin.shell: |
                while [ "$(date +%s)" -lt {{ __keepalived_moment }} ]; do sleep 0.05; done
                set -- {{ __keepalived_file | quote }}.next
                {{ __keepalived_load }}
              changed_when: true
              when: __keepalived_cancellation.error | length == 0 and __keepalived_cancelled.stdout | default('') == 'cancelled'

    - name: Give up the reload
      vars:
        __keepalived_error: "{{ __keepalived_schedule.error or __keepalived_cancellation.error | default('') }}"
      when: __keepalived_error | length > 0
      block:
        - name: Remove the new configuration
          steadfast.ha.node_files:
            files:
              - {path: ["{{ __keepalived_file }}.next"], state: absent}
          ignore_unreachable: true
          any_errors_fatal: false

        - name: Report that the reload was cancelled
          ansible.builtin.fail:
            msg: "{{ __keepalived_error }}"

    # Otherwise the next task prints "FAILED - RETRYING" in each good run.
    - name: Wait for the chosen time
      ansible.builtin.wait_for:
        timeout: "{{ [__keepalived_moment | int + 1 - now(fmt='%s') | int, 0] | max }}"

    - name: Wait until the reload timer has run
      ansible.builtin.command:
        argv: [systemctl, show, --property=LoadState, --value, "{{ __keepalived_timer }}.timer"]
      register: __keepalived_timer_state
      until: __keepalived_timer_state.stdout == 'not-found'
      retries: "{{ 30 + __cluster_steps.reload_together.hosts | length }}"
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
          'journalctl -u {{ __keepalived_timer }} -u {{ __keepalived_config.service_name }}' on this node, fix the cause,
          and reload keepalived at once.
        quiet: true
