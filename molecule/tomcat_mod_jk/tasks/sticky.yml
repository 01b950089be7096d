---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set sticky_session_force
  ansible.builtin.include_role:
    name: steadfast.ha.mod_jk
  vars:
    mod_jk_balancer_options: {recover_time: 2, sticky_session: true, sticky_session_force: "{{ case.force }}"}
    ha_accept: ["not-distributable:/local", forced-stickiness]

- name: Send a request with a session of the stopped worker
  ansible.builtin.uri:
    url: http://127.0.0.1/demo/count?n=1
    headers: {Cookie: JSESSIONID=begin.app1}
    status_code: "{{ case.status }}"
  when: inventory_hostname in groups.mod_jk
