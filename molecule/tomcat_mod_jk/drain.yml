---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Drains a worker at the balancers while users have sessions.

- name: Watch a drain
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: drain}

- name: Drain a worker
  hosts: mod_jk
  gather_facts: false
  tasks:
    - name: Stop the worker in check mode
      steadfast.ha.mod_jk_worker: &stop
        names: [app1]
        activation: stopped
        drain_seconds: 30
        idle_required: true
      check_mode: true
      register: scenario_predicted

    - name: Stop the worker
      steadfast.ha.mod_jk_worker: *stop
      register: scenario_stopped

    - name: Stop the worker again
      steadfast.ha.mod_jk_worker: *stop
      register: scenario_again

    - name: Record the results of the three stops
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: drain
        record_data:
          check_mode: "{{ ansible_play_hosts_all | map('extract', hostvars, 'scenario_predicted') | list }}"
          first: "{{ ansible_play_hosts_all | map('extract', hostvars, 'scenario_stopped') | list }}"
          second: "{{ ansible_play_hosts_all | map('extract', hostvars, 'scenario_again') | list }}"

    - name: Send a request with a session of the stopped worker
      ansible.builtin.uri:
        url: http://127.0.0.1/demo/count?n=1
        headers: {Cookie: JSESSIONID=begin.app1}
        return_content: true
      register: scenario_answer
      failed_when: "scenario_answer.status != 200 or 'served by app1/' in scenario_answer.content"

    - name: Disable the worker for new sessions
      steadfast.ha.mod_jk_worker:
        names: [app1]
        activation: disabled

    - name: Send requests in a session of the disabled worker
      steadfast.ha.mod_jk_session:
        url: http://127.0.0.1/demo/count?n=1
        begin: app1

    - name: Start new sessions
      steadfast.ha.mod_jk_session:
        url: http://127.0.0.1/demo/count?n=1
        requests: 1
      loop: "{{ range(6) | list }}"
      register: scenario_new
      failed_when: scenario_new is failed or 'app1' in scenario_new.routes

    - name: Activate the worker
      steadfast.ha.mod_jk_worker:
        names: [app1]
        activation: active

    - name: Misspell a worker
      steadfast.ha.mod_jk_worker:
        names: [ap1]
        activation: stopped
      register: scenario_misspelt
      failed_when: scenario_misspelt is not failed or "did you mean 'app1'?" not in scenario_misspelt.msg

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: drain
    watch_title: A worker drained and taken back
    watch_text: Stopped at both balancers, then for its own sessions only, then active
    watch_budgets: "{{ drill_allowed.gone }}"
