---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The variable `scenario_archive` needs this play.
- name: Fetch Tomcat 9
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Download the archive unless it is cached
      ansible.builtin.command:
        argv: ["{{ lab_driver }}", archive, tomcat]
      register: scenario_fetched
      changed_when: false
