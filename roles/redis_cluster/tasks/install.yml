---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Running instances do not notice any of this.
- name: Install the server from packages
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __redis_cluster_config.server.packages }}"
  when: "'packages' in __cluster_steps"

- name: Disable the default Redis service of the new package
  ansible.builtin.systemd_service:
    name: "{{ __redis_cluster_config.server.package_unit }}"
    enabled: false
  when: "'disable_new_service' in __cluster_steps"

- name: Install the server from its source
  ansible.builtin.include_tasks: source.yml
  when: "'build' in __cluster_steps"

- name: Test the new files again
  ansible.builtin.include_tasks: ../../cluster/tasks/retest.yml
  when: __cluster_plan.retests_after_packages

- name: Write support files and directories
  ansible.builtin.include_tasks: support_files.yml
  when: "'support_files' in __cluster_steps"

- name: Disable the default Redis service of the package
  ansible.builtin.systemd_service:
    name: "{{ __redis_cluster_config.server.package_unit }}"
    enabled: false
  when: "'disable_service' in __cluster_steps"
