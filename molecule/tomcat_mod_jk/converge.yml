---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# It ends with the checks of tomcat_verify. That playbook runs in the long list, and in the scenario tomcat_single_host.
- name: Set up workers and balancers with the collection's own playbook
  ansible.builtin.import_playbook: steadfast.ha.tomcat

- name: Let the balancers share an address
  ansible.builtin.import_playbook: steadfast.ha.keepalived

- name: Verify the keepalived group
  ansible.builtin.import_playbook: steadfast.ha.keepalived_verify
  when: not ansible_check_mode
