---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Compute the checksums of the snapshots
  steadfast.ha.on_controller:
    module: ansible.builtin.stat
    arguments: {path: "{{ item }}", checksum_algorithm: sha256, follow: true, get_mime: false}
  loop: "{{ __cluster_steps.copy_keys.checksums | list }}"
  register: __redis_cluster_sums

- name: Refuse a snapshot that has changed since the backup
  ansible.builtin.fail:
    msg: >-
      {{ item.item }} does not have the checksum that shards.json records. No key was restored.
      Get this backup again from its source, or name another one in ha_backup.
  loop: "{{ __redis_cluster_sums.results }}"
  loop_control:
    label: "{{ item.item }}"
  when: item.stat.checksum | default('') != __cluster_steps.copy_keys.checksums[item.item]

# Each is uploaded twice, so that no node needs disk space for the whole backup.
- name: Check all snapshots, and then restore one at a time
  ansible.builtin.include_tasks: copy_snapshot.yml
  loop: "{{ __cluster_steps.copy_keys.passes | product(__cluster_steps.copy_keys.files) | list }}"
  loop_control:
    loop_var: __redis_cluster_pass
  vars:
    __redis_cluster_is_checking: "{{ __redis_cluster_pass[0] == 'check' }}"
    __redis_cluster_snapshot: "{{ __redis_cluster_pass[1] }}"
