---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Configurations with their times, and processes.
- name: List files and processes
  ansible.builtin.shell:
    cmd: >-
      find /var/lib/steadfast-tomcat/instances/*/conf /etc/steadfast-tomcat /etc/apache2 -printf '%p %T@ %s\n' 2>/dev/null;
      systemctl show --property=Id,MainPID 'steadfast-tomcat@*.service' apache2.service
  register: scenario_listing
  changed_when: false

- name: Record the fingerprint
  ansible.builtin.set_fact:
    scenario_fingerprint: "{{ scenario_listing.stdout_lines | sort }}"
