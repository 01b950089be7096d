---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run the verb on this cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: verb
    rolespec_validate: false
  vars:
    cluster_system: "{{ __cluster_stage.system }}"
