---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Form the group with the collection's own playbook and a user's template
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars:
    keepalived_config_template: own-keepalived.conf.j2

- name: Ask the group whether all is well
  ansible.builtin.import_playbook: steadfast.ha.keepalived_verify
  when: not ansible_check_mode
