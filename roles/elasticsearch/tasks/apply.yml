---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Apply the new configuration to the node
  when: "'apply' in __cluster_steps"
  # When nodes change together, the others have to start although one fails.
  any_errors_fatal: false
  block:
    - name: Stop the node if it runs
      steadfast.ha.elasticsearch_step:
        config: "{{ __elasticsearch_config }}"
        step: stop
        checkpoint: "{{ __cluster_plan.checkpoint }}"

    - name: Install the Elasticsearch package
      ansible.builtin.include_tasks: package.yml
      when: "'pin_package' in __cluster_steps"

    - name: Write the files of the node, and move its data if needed
      steadfast.ha.elasticsearch_step:
        config: "{{ __elasticsearch_config }}"
        step: install
        arguments: "{{ __cluster_steps.apply.arguments }}"
        is_wiped: "{{ __cluster_steps.apply.is_wiped }}"

    - name: Start the node
      ansible.builtin.systemd_service:
        name: "{{ __elasticsearch_config.service_name }}.service"
        state: started
        enabled: "{{ __elasticsearch_config.enabled }}"
      # the next task has the reason
      failed_when: false
      when: "'start' in __cluster_steps"

    - name: Wait until the node has joined the cluster
      steadfast.ha.elasticsearch_info:
        expect: joined
        wait: "{{ elasticsearch_settle_timeout }}"
        fail_on_problems: true
      when: "'start' in __cluster_steps"
  rescue:
    - name: Allow shard allocation again
      module_defaults:
        group/steadfast.ha.elasticsearch: "{{ __cluster_steps.apply.via.login }}"
      steadfast.ha.elasticsearch_node:
        state: open
      delegate_to: "{{ __cluster_steps.apply.via.host }}"
      register: __elasticsearch_allocation
      ignore_unreachable: true
      any_errors_fatal: false
      failed_when: false

    - name: Fail with the reason why the node did not start
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }} did not come up: {{ ansible_failed_result.msg | default('a module has crashed') }}.
          {% if __elasticsearch_allocation.is_done is not defined %}
          Shard allocation may still be limited, so that lost replicas are not replaced:
          {{ __elasticsearch_allocation.msg | default('a module has crashed') }}. Run the playbook again to allow it.
          {% endif %}
