---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Restarts every node, one at a time, the elected master last. After an interruption go on with the time that was printed:
#   ansible-playbook steadfast.ha.elasticsearch_rolling_restart -e elasticsearch_restart_older_than=1795180037
- name: Record when the rolling restart starts
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('elasticsearch') }}"
  vars_files: [vars/target.yml]
  gather_facts: false
  tasks:
    - name: Record the start time of the rolling restart
      ansible.builtin.set_fact:
        __elasticsearch_restart_begins: "{{ elasticsearch_restart_older_than | default(now().timestamp() | int) }}"
      run_once: true

    - name: Show how to resume an interrupted rolling restart
      ansible.builtin.debug:
        msg: "Interrupted? Go on with -e elasticsearch_restart_older_than={{ __elasticsearch_restart_begins }}"
      run_once: true

- name: Restart the nodes that have not restarted since the rolling restart began
  ansible.builtin.import_playbook: elasticsearch.yml
  vars:
    elasticsearch_restart_older_than: "{{ __elasticsearch_restart_begins }}"
