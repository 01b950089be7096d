---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Resets a worker to a new machine. Only the packages stay.

- name: Stop and disable Tomcat
  ansible.builtin.systemd_service:
    name: steadfast-tomcat@main.service
    state: stopped
    enabled: false

- name: Remove the files of the role
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: [/etc/steadfast-tomcat, /var/lib/steadfast-tomcat, /etc/systemd/system/steadfast-tomcat@.service]
