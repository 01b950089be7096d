---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs in the role rolling, therefore the absolute paths of templates.
- name: Write the unit
  ansible.builtin.template:
    src: "{{ __redis_cluster_role }}/templates/unit.service.j2"
    dest: /etc/systemd/system/steadfast-redis@.service
    owner: root
    group: root
    mode: "0644"

# Always: an interrupted run may have written the unit.
- name: Let systemd read it
  ansible.builtin.systemd_service:
    daemon_reload: true

# One task for all files of all instances: a machine may have many. The file of CONFIG REWRITE is only created.
- name: Write configurations, users and folders of the instances
  steadfast.ha.redis_instance_files:
    instances: "{{ __redis_cluster_written }}"
    user: "{{ __redis_cluster_user }}"
    config_dir: "{{ redis_cluster_config_dir }}"
    data_dir: "{{ redis_cluster_data_dir }}"
  no_log: "{{ redis_cluster_no_log }}"
  vars:
    __redis_cluster_written: >-
      {{ __redis_cluster_files | map('dict2items') | map('selectattr', 'key', 'in', ['port', 'config', 'acl']) | map('items2dict') | list }}

# On a bare node in check mode the unit is not there yet; that it would be enabled and started is still the answer.
- name: Start instances
  ansible.builtin.systemd_service:
    name: "steadfast-redis@{{ item }}.service"
    state: started
    enabled: "{{ redis_cluster_is_enabled }}"
  loop: "{{ __redis_cluster_to_start }}"
  register: __redis_cluster_started
  failed_when: __redis_cluster_started is failed and not __redis_cluster_is_imagined
  changed_when: __redis_cluster_started is changed or __redis_cluster_is_imagined
  vars:
    __redis_cluster_is_imagined: "{{ ansible_check_mode and 'Could not find the requested service' in __redis_cluster_started.msg | default('') }}"

- name: Set what running instances take
  steadfast.ha.redis_instance:
    state: applied
    binary: "{{ __redis_cluster_server }}"
    user: "{{ __redis_cluster_user }}"
    instances: "{{ __redis_cluster_files | selectattr('port', 'in', __redis_cluster_to_set) | list }}"
    config_dir: "{{ redis_cluster_config_dir }}"
    runtime_dir: "{{ __redis_cluster_runtime_dir }}"
    revision: "{{ __redis_cluster_revision }}"
    passwords: "{{ [__redis_cluster_secret] + redis_cluster_former_passwords }}"
  no_log: "{{ redis_cluster_no_log }}"
  when: __redis_cluster_to_set | length > 0

# Last, because it says which password the instances accept.
- name: Write the password for people and scripts on this node
  ansible.builtin.copy:
    content: "{{ __redis_cluster_secret }}\n"
    dest: "{{ redis_cluster_config_dir }}/password"
    owner: root
    group: root
    mode: "0600"
  diff: false
  no_log: "{{ redis_cluster_no_log }}"
