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
  when: __cluster_files.validation.support_files | select('search', '[.]service$') | list | length > 0

- name: Apply the setting for huge pages
  ansible.builtin.command:
    argv: [systemd-tmpfiles, --create, "{{ redis_cluster_tmpfiles_path }}"]
  changed_when: false

- name: Disable the default Redis service of the package
  ansible.builtin.systemd_service:
    name: "{{ __redis_cluster_config.server.package_unit }}"
    enabled: false
  when: __cluster_files.validation.disables_package_unit
