---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The backup gets its name when it is complete. A restore takes only directories with such a name.
- name: Remove the files of an interrupted backup
  steadfast.ha.on_controller:
    module: steadfast.ha.node_files
    arguments:
      files:
        - {path: ["{{ __cluster_steps.backup.draft }}"], state: absent, is_recursive: true}
  run_once: true

- name: Create the backup directory
  steadfast.ha.on_controller:
    module: ansible.builtin.file
    arguments:
      path: "{{ __cluster_steps.backup.draft }}"
      state: directory
      mode: "0700"
  run_once: true

- name: Keep the backup out of git
  steadfast.ha.on_controller:
    module: ansible.builtin.copy
    arguments:
      content: "*\n"
      dest: "{{ __cluster_steps.backup.draft }}/.gitignore"
      mode: "0600"
  run_once: true

- name: Fetch a temporary copy of each snapshot
  block:
    - name: Write snapshots of the masters
      steadfast.ha.redis_cluster_step:
        step: snapshot
        config: "{{ __redis_cluster_config }}"
        ports: "{{ __cluster_steps.backup.ports }}"
      register: __redis_cluster_saved

    - name: Fetch the RDB snapshots to the controller
      steadfast.ha.fetch_large_file:
        src: "{{ __redis_cluster_saved.snapshots[item] }}"
        dest: "{{ __cluster_steps.backup.draft }}/{{ inventory_hostname }}-{{ item }}.rdb"
      loop: "{{ __redis_cluster_saved.snapshots | list }}"
      register: __redis_cluster_fetched
  always:
    - name: Remove the temporary copies
      steadfast.ha.node_files:
        files:
          - {path: ["{{ item }}"], state: absent}
      loop: "{{ (__redis_cluster_saved.snapshots | default({})).values() | list }}"

- name: Write the list of shards into the backup directory
  steadfast.ha.on_controller:
    module: ansible.builtin.copy
    arguments:
      content: "{{ __cluster_steps.backup['index'] | combine({'sha256': __redis_cluster_files | items2dict('name', 'sha256')}) | to_nice_json }}\n"
      dest: "{{ __cluster_steps.backup.draft }}/shards.json"
      mode: "0600"
  vars:
    __redis_cluster_files: "{{ __cluster_steps.backup.hosts | map('extract', hostvars, ['__redis_cluster_fetched', 'results']) | flatten }}"
  run_once: true

- name: Give the complete backup its name
  steadfast.ha.on_controller:
    module: ansible.builtin.command
    arguments:
      argv: [mv, --, "{{ __cluster_steps.backup.draft }}", "{{ __cluster_steps.backup.directory }}"]
      expand_argument_vars: false
  changed_when: true
  run_once: true
