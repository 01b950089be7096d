---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The order of the drills, and what of it is done already. All that a later run needs is in state.json.

- name: Refuse without a confirmation
  ansible.builtin.assert:
    that: drill_confirm | default(false) | bool or ansible_check_mode
    fail_msg: "A game day breaks a running cluster again and again. Say -e drill_confirm=yes when that is what you want."
    quiet: true

- name: Refuse without drills, or with two of one name
  ansible.builtin.assert:
    that:
      - gameday_drills | default([]) | length > 0
      - gameday_drills | map(attribute='name') | unique | length == gameday_drills | length
      - gameday_drills | rejectattr('name', 'match', '^[A-Za-z0-9_-]{1,32}$') | length == 0
      - gameday_drills | rejectattr('steps', 'defined') | length == 0
    fail_msg: >-
      gameday_drills must be a list of drills, each with a name of its own (letters, digits, - and _, at most 32) and its
      steps, which are written like those of drill_series.
    quiet: true

- name: Refuse without a health check
  ansible.builtin.assert:
    that: ha_system is defined or gameday_verify_role is defined or lookup('ansible.builtin.varnames', '^drill_healthy_command$') | length > 0
    fail_msg: >-
      gameday_verify_role must name the role whose verify tasks tell whether the cluster is healthy, for example
      steadfast.ha.heartbeat; or set ha_system or drill_healthy_command.
    quiet: true

- name: Look for a day that was not finished
  ansible.builtin.stat:
    path: "{{ __gameday_base }}/state.json"
  register: __gameday_found

- name: Read how far it came
  ansible.builtin.set_fact:
    __gameday_before: "{{ lookup('ansible.builtin.file', __gameday_base ~ '/state.json') | from_json if __gameday_found.stat.exists else {} }}"

- name: Decide whether to go on with it
  ansible.builtin.set_fact:
    __gameday_resumed: >-
      {{ not gameday_fresh | default(false) | bool and __gameday_before.order is defined
         and not __gameday_before.finished and __gameday_before.drills == __gameday_hash
         and (gameday_seed is undefined or gameday_seed | string == __gameday_before.seed | string) }}
  vars:
    __gameday_hash: "{{ gameday_drills | to_json(sort_keys=true) | hash('sha256') }}"

- name: Begin a new day
  ansible.builtin.set_fact:
    __gameday_state:
      id: "{{ now(utc=true, fmt='%Y%m%dT%H%M%S') }}"
      seed: "{{ gameday_seed | default(999999999 | random) }}"
      drills: "{{ gameday_drills | to_json(sort_keys=true) | hash('sha256') }}"
      order: []
      done: []
      current: ""
      finished: false
  when: not __gameday_resumed | bool

- name: Draw the order
  ansible.builtin.set_fact:
    __gameday_state: "{{ __gameday_state | combine({'order': gameday_drills | map(attribute='name') | shuffle(seed=__gameday_state.seed | string)}) }}"
  when: not __gameday_resumed | bool

- name: Go on with the day
  ansible.builtin.set_fact:
    __gameday_state: "{{ __gameday_before }}"
  when: __gameday_resumed | bool

- name: See what is left
  ansible.builtin.set_fact:
    # not `difference`, which forgets the order
    __gameday_left: "{{ __gameday_state.order | reject('in', __gameday_state.done) | list }}"
    __gameday_dir: "{{ __gameday_base }}/{{ __gameday_state.id }}"
    __drill_broken: []
    __drill_last_target: ""

- name: Clean up after the drill that was interrupted
  ansible.builtin.include_tasks: gameday_clean.yml
  when: __gameday_state.current | length > 0 and not ansible_check_mode

- name: Say what will be done
  ansible.builtin.debug:
    msg:
      - "seed {{ __gameday_state.seed }}: {{ __gameday_state.order | join(', ') }}"
      - "{{ 'goes on after ' ~ (__gameday_state.done | length) ~ ' of ' ~ (__gameday_state.order | length) if __gameday_resumed | bool else 'begins' }}"

- name: Make the day's directory
  ansible.builtin.file:
    path: "{{ __gameday_dir }}"
    state: directory
    mode: "0755"
  when: not ansible_check_mode

- name: Let its report be found without knowing its name
  ansible.builtin.file:
    path: "{{ __gameday_base }}/latest"
    src: "{{ __gameday_state.id }}"
    state: link
    follow: false
    force: true
  changed_when: false
  when: not ansible_check_mode
