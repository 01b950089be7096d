---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A former backup in this directory stays as it is until all new files are on the controller.
- name: Create the backup directory
  ansible.builtin.file:
    path: "{{ __redis_cluster_plan.details.directory }}/.steadfast-incomplete"
    state: directory
    mode: "0700"
  delegate_to: localhost
  become: false
  run_once: true

- name: Fetch a temporary copy of each snapshot
  block:
    - name: Write snapshots of the masters
      steadfast.ha.redis_cluster_step:
        step: snapshot
        config: "{{ __redis_cluster_config }}"
        ports: "{{ __redis_cluster_plan.details.snapshots[inventory_hostname] }}"
      register: __redis_cluster_saved

    - name: Fetch the RDB snapshots to the controller
      ansible.builtin.fetch:
        src: "{{ __redis_cluster_saved.snapshots[item] }}"
        dest: "{{ __redis_cluster_plan.details.directory }}/.steadfast-incomplete/{{ inventory_hostname }}-{{ item }}.rdb"
        flat: true
      loop: "{{ __redis_cluster_saved.snapshots | list }}"
  always:
    - name: Remove the temporary copies
      steadfast.ha.node_files:
        files:
          - {path: ["{{ item }}"], state: absent}
      loop: "{{ (__redis_cluster_saved.snapshots | default({})).values() | list }}"

- name: Make the snapshots readable for their owner only
  ansible.builtin.file:
    path: "{{ __redis_cluster_plan.details.directory }}/.steadfast-incomplete/{{ inventory_hostname }}-{{ item }}.rdb"
    mode: "0600"
  loop: "{{ __redis_cluster_saved.snapshots | list }}"
  delegate_to: localhost
  become: false

# A restore takes only the snapshots that this file names. A directory that is used again may have older ones.
- name: Write the list of shards into the backup directory
  ansible.builtin.copy:
    content: "{{ {'shards': __redis_cluster_plan.details.shards} | to_nice_json }}\n"
    dest: "{{ __redis_cluster_plan.details.directory }}/.steadfast-incomplete/shards.json"
    mode: "0600"
  delegate_to: localhost
  become: false
  run_once: true

- name: Move the complete backup into place
  ansible.builtin.command:
    argv: "{{ ['mv', '-f', '--'] + __redis_cluster_plan.details.files + ['shards.json', '..'] }}"
    chdir: "{{ __redis_cluster_plan.details.directory }}/.steadfast-incomplete"
  changed_when: true
  delegate_to: localhost
  become: false
  run_once: true

- name: Remove the directory for incomplete backups
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __redis_cluster_plan.details.directory }}/.steadfast-incomplete"], state: absent, is_recursive: true}
  delegate_to: localhost
  become: false
  run_once: true
