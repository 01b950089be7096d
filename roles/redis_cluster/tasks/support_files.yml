---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Create the directories, and write the support files of Redis
  steadfast.ha.node_files:
    files: "{{ __redis_cluster_config.support_files }}"
  # The plan has shown the diff.
  diff: false

- name: Load the unit of the watchers
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: "'load_units' in __cluster_steps"

- name: Apply the setting for huge pages
  ansible.builtin.command:
    argv: [systemd-tmpfiles, --create, "{{ __cluster_steps.support_files.tmpfiles_path }}"]
  changed_when: false
