---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Hand the groups over
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/hand_over.yml"

- name: Begin or end the drain
  steadfast.ha.heartbeat_step:
    step: hbctl
    config:
      argv:
        - "{{ __cluster_steps.drain.python }}"
        - "{{ __cluster_steps.drain.zipapp_path }}"
        - "{{ __cluster_steps.drain.is_drained | ternary('drain', 'undrain') }}"
  when: "'drain' in __cluster_steps"

# The daemon writes in the background, and goes on if that fails.
- name: Wait until the daemon has saved that for its next start
  ansible.builtin.wait_for:
    path: /var/lib/heartbeat/memory.json
    search_regex: '"is_drained": {{ __cluster_steps.drain.is_drained | to_json }}'
    timeout: 30
    msg: The daemon has not written /var/lib/heartbeat/memory.json, so a restart would undo this step. Check that the disk is not full.
  when: "'drain' in __cluster_steps"
