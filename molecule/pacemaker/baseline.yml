---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The cluster that each part of test_long_list.py starts with.
- name: Form the cluster
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
