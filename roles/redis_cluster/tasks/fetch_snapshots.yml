---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A former backup in this directory stays as it is until all new files are on the controller.
- name: Create the backup directory
  steadfast.ha.on_controller:
    module: ansible.builtin.file
    arguments:
      path: "{{ __cluster_plan.details.directory }}/.steadfast-incomplete"
      state: directory
      mode: "0700"
  run_once: true

- name: Fetch a temporary copy of each snapshot
  block:
    - name: Write snapshots of the masters
      steadfast.ha.redis_cluster_step:
        step: snapshot
        config: "{{ __redis_cluster_config }}"
        ports: "{{ __cluster_plan.details.snapshots[inventory_hostname] }}"
      register: __redis_cluster_saved

    - name: Fetch the RDB snapshots to the controller
      steadfast.ha.fetch_large_file:
        src: "{{ __redis_cluster_saved.snapshots[item] }}"
        dest: "{{ __cluster_plan.details.directory }}/.steadfast-incomplete/{{ inventory_hostname }}-{{ item }}.rdb"
      loop: "{{ __redis_cluster_saved.snapshots | list }}"
  always:
    - name: Remove the temporary copies
      steadfast.ha.node_files:
        files:
          - {path: ["{{ item }}"], state: absent}
      loop: "{{ (__redis_cluster_saved.snapshots | default({})).values() | list }}"

# A restore takes only the snapshots that this file names. A directory that is used again may have older ones.
- name: Write the list of shards into the backup directory
  steadfast.ha.on_controller:
    module: ansible.builtin.copy
    arguments:
      content: "{{ {'shards': __cluster_plan.details.shards} | to_nice_json }}\n"
      dest: "{{ __cluster_plan.details.directory }}/.steadfast-incomplete/shards.json"
      mode: "0600"
  run_once: true

- name: Move the complete backup into place
  steadfast.ha.on_controller:
    module: ansible.builtin.command
    arguments:
      argv: "{{ ['mv', '-f', '--'] + __cluster_plan.details.files + ['shards.json', '..'] }}"
      chdir: "{{ __cluster_plan.details.directory }}/.steadfast-incomplete"
  changed_when: true
  run_once: true

- name: Remove the directory for incomplete backups
  steadfast.ha.on_controller:
    module: steadfast.ha.node_files
    arguments:
      files:
        - {path: ["{{ __cluster_plan.details.directory }}/.steadfast-incomplete"], state: absent, is_recursive: true}
  run_once: true
