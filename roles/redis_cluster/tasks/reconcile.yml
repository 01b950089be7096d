---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop if no operation is named
  steadfast.ha.cluster_stop:
    msg: "redis_cluster_state: is not set. Set it to present, spread or balanced"
  when: redis_cluster_state is not defined
  tags: [always]

- name: Run the operation that redis_cluster_state names
  ansible.builtin.import_tasks: main.yml
