---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Form the cluster with the collection's own playbook
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_verify
  when: not ansible_check_mode
