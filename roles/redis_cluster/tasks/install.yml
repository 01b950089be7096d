---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Running instances do not notice any of this.
- name: Install the server from packages
  when: not __cluster_files.validation.is_installed and not redis_cluster_source
  block:
    - name: Install the packages of the server
      ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
      vars:
        cluster_packages: "{{ __redis_cluster_config.server.packages }}"

    - name: Disable the default Redis service of the new package
      ansible.builtin.systemd_service:
        name: "{{ __redis_cluster_config.server.package_unit }}"
        enabled: false
      # One that was enabled before a change of the version is not ours.
      when: not __cluster_files.validation.is_package_unit_enabled

- name: Build the server from its source
  ansible.builtin.include_tasks: source.yml
  when: not __cluster_files.validation.is_installed and redis_cluster_source | length > 0

- name: Test the new files again
  ansible.builtin.include_tasks: ../../cluster/tasks/retest.yml
  when: __cluster_plan.retests_after_packages

- name: Write the directories and the support files
  ansible.builtin.include_tasks: support_files.yml
  when: __cluster_plan.details.writes_support_files
