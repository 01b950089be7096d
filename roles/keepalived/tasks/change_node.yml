---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Begin the trial of new checks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/begin_trial.yml"

- name: Write the configuration
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Let keepalived load the new configuration
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/load.yml"

- name: Try the new checks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/try_checks.yml"

- name: Wait until the node is healthy, unless it was stopped by hand
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/wait_healthy.yml"
