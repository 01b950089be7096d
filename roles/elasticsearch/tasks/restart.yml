---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restart the node
  ansible.builtin.systemd_service:
    name: "{{ elasticsearch_service_name }}.service"
    state: restarted
  # The next task has the reason.
  failed_when: false

- name: Wait until the node has joined the cluster
  steadfast.ha.elasticsearch_info:
    user: "{{ elasticsearch_user }}"
    password: "{{ elasticsearch_password }}"
    service_name: "{{ elasticsearch_service_name }}"
    service_user: "{{ elasticsearch_service_user }}"
    expect: joined
    wait: "{{ elasticsearch_settle_timeout }}"
  register: __elasticsearch_restarted

- name: Stop if the node has not come back
  when: __elasticsearch_restarted.problems | length > 0
  block:
    - name: Let the other nodes replace its shards
      steadfast.ha.elasticsearch_node:
        user: "{{ elasticsearch_user }}"
        password: "{{ elasticsearch_password }}"
        service_name: "{{ hostvars[__elasticsearch_plan.details.via[inventory_hostname]].__elasticsearch_state.service_name }}"
        service_user: "{{ hostvars[__elasticsearch_plan.details.via[inventory_hostname]].__elasticsearch_params.params.service_user }}"
        state: open
      delegate_to: "{{ __elasticsearch_plan.details.via[inventory_hostname] }}"
      failed_when: false

    - name: Fail with the reason why the node did not start
      ansible.builtin.fail:
        msg: "{{ __elasticsearch_restarted.problems | join('; ') }}"
