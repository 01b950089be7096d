---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install the version in keepalived_version
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/install_packages.yml"
  vars:
    cluster_packages: "{{ __keepalived_config.packages[:1] }}"
  when: "'version' in __cluster_steps"

- name: Keep a dated copy of a file that this role did not write
  ansible.builtin.command:
    argv: [cp, --preserve, "{{ __keepalived_config.conf.path }}", "{{ __keepalived_config.conf.path }}.{{ now(fmt='%Y-%m-%d@%H:%M:%S') }}~"]
  changed_when: true
  when: "'dated_copy' in __cluster_steps"

- name: Write keepalived.conf and the drop-in of the unit
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __keepalived_config.conf.path }}"], content: "{{ __keepalived_config.conf.content }}", mode: "0600"}
      - "{{ __keepalived_config.drop_in }}"
  # The plan shows the differences, without secrets.
  diff: false
  when: "'write' in __cluster_steps"
