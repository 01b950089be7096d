---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the cluster can do without the node
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/drain.yml"

- name: Restart the node
  ansible.builtin.systemd_service:
    name: "{{ elasticsearch_service_name }}.service"
    state: restarted
  # The next task has the reason.
  failed_when: false

- name: Wait until the node has joined the cluster
  steadfast.ha.elasticsearch_info:
    expect: joined
    wait: "{{ elasticsearch_settle_timeout }}"
  register: __elasticsearch_restarted

- name: Stop if the node has not come back
  when: __elasticsearch_restarted.problems | length > 0
  block:
    - name: Let the other nodes replace its shards
      steadfast.ha.elasticsearch_node:
        service_name: "{{ hostvars[__cluster_plan.details.via[inventory_hostname]].__cluster_host.state.service_name }}"
        service_user: "{{ hostvars[__cluster_plan.details.via[inventory_hostname]].__cluster_host.params.service_user }}"
        state: open
      delegate_to: "{{ __cluster_plan.details.via[inventory_hostname] }}"
      failed_when: false

    - name: Fail with the reason why the node did not start
      ansible.builtin.fail:
        msg: "{{ __elasticsearch_restarted.problems | join('; ') }}"

- name: Wait until the shards have their copies again
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/wait_recovered.yml"
