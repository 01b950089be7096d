---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

__keepalived_package: >-
  {{ keepalived_packages[0]
     ~ ((__keepalived_state.os_family == 'RedHat') | ternary('-', '=') ~ keepalived_version if keepalived_version | length > 0 else '') }}

# What stands beside keepalived.conf. A drop-in of the unit is read when the daemon starts.
__keepalived_files:
  - path: ["{{ keepalived_config_dir }}", "{{ keepalived_script_dir }}", /etc/systemd/system/keepalived.service.d]
    state: directory
  - path: ["{{ keepalived_script_dir }}/steadfast-check"]
    content: "{{ lookup('ansible.builtin.file', role_path ~ '/files/steadfast-check', rstrip=false) }}"
    mode: "0755"
  - path: [/etc/systemd/system/keepalived.service.d/steadfast.conf]
    content: "{{ lookup('ansible.builtin.template', role_path ~ '/templates/drop-in.conf.j2') }}"
  - path: [/etc/systemd/system/steadfast-keepalived-restart@.path]
    content: "{{ lookup('ansible.builtin.file', role_path ~ '/files/steadfast-keepalived-restart@.path', rstrip=false) }}"
  - path: [/etc/systemd/system/steadfast-keepalived-restart@.service]
    content: "{{ lookup('ansible.builtin.file', role_path ~ '/files/steadfast-keepalived-restart@.service', rstrip=false) }}"
  - path: [/etc/sysctl.d/60-steadfast-keepalived.conf]
    content: "{{ lookup('ansible.builtin.template', role_path ~ '/templates/sysctl.conf.j2') }}"
  - path: [/etc/tmpfiles.d/steadfast-keepalived.conf]
    content: "{{ lookup('ansible.builtin.template', role_path ~ '/templates/tmpfiles.conf.j2') }}"
