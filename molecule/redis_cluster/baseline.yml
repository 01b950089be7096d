---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Form the cluster that the parts of the long list share
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster
