---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What all instances of a node share: put in place when the configurations of all nodes were tested.
# As a file, and not as an argument of node_files: nodes log the arguments of modules when tomcat_no_log is off.
- name: Keep the secret
  ansible.builtin.copy:
    dest: "{{ tomcat_config_dir }}/ajp-secret"
    content: "{{ __tomcat_secret }}\n"
    owner: root
    group: root
    mode: "0600"
  diff: false
  no_log: "{{ tomcat_no_log }}"

- name: Install the unit of all instances
  steadfast.ha.node_files:
    files:
      - path: "{{ __tomcat_unit }}"
        content: "{{ lookup('ansible.builtin.template', __tomcat_role ~ '/templates/steadfast-tomcat@.service.j2') }}"

# Always: an interrupted run may have written the unit.
- name: Let systemd read it
  ansible.builtin.systemd_service:
    daemon_reload: true
