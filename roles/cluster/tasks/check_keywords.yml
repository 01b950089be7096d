---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop if a keyword of the play would give a wrong plan
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __cluster_member.keyword_error }}"
    cluster_stopping_hosts: ["{{ inventory_hostname }}"]
  when: __cluster_member.keyword_error | length > 0
