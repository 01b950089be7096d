---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Find the cluster of the host
  steadfast.ha.cluster_membership:
    system: tomcat
  register: __tomcat_membership

- name: Verify one cluster after the other
  ansible.builtin.include_tasks:
    file: "{{ role_path | dirname }}/{{ __tomcat_membership.file }}"
    apply: {tags: [always]}
  vars:
    cluster_entry: verify
  when: __tomcat_membership is not skipped
