---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Write the files of the daemon
  when: "'write' in __cluster_steps"
  block:
    - name: Install the daemon
      steadfast.ha.heartbeat_zipapp:
        dest: "{{ __heartbeat_config.zipapp_path }}"
      when: "'program' in __cluster_steps"

    - name: Keep a dated copy of files that this role did not write
      ansible.builtin.command:
        argv: [cp, --preserve, "{{ item }}", "{{ item }}.{{ now(fmt='%Y-%m-%d@%H:%M:%S') }}~"]
      loop: "{{ __cluster_steps.write.foreign_files }}"
      changed_when: true

    - name: Write ha.cf, haresources, authkeys and the unit
      steadfast.ha.node_files:
        files: "{{ __heartbeat_config.daemon_files }}"
      # The plan shows the differences, without secrets.
      diff: false
