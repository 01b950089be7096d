---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Form the group with the collection's own playbook and a user's template
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars:
    keepalived_config_template: own-keepalived.conf.j2
    # side_effect.yml changes this to the value of the inventory.
    scenario_haproxy_interval: 2

- name: Verify the group
  ansible.builtin.import_playbook: steadfast.ha.keepalived_verify
  when: not ansible_check_mode
