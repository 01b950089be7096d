---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.tomcat_member:
  register: __cluster_member

- name: Plan the verb in ha_verb, and run operate.yml
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/enter.yml"
  vars:
    cluster_entry: verb
    cluster_file: ../../cluster/tasks/verb.yml
