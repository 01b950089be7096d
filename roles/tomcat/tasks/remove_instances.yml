---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A host that the inventory no longer has is reached at its last address, as the user of this member.
- name: Stop the Tomcat that left the inventory
  steadfast.ha.tomcat_step:
    step: remove
    remove:
      names: "{{ cluster_turn.names }}"
      host: "{{ cluster_turn.host }}"
      members: "{{ cluster_turn.members }}"
    service_name: "{{ tomcat_service_name }}"
    record_file: "{{ tomcat_record_file }}"
    timeout: "{{ cluster_turn.drain_seconds }}"
  delegate_to: "{{ cluster_turn.host if cluster_turn.host in groups.all else cluster_turn.address }}"
  remote_user: "{{ hostvars[inventory_hostname].ansible_user | default(omit) }}"
  register: __tomcat_removal
  ignore_unreachable: true
  # Otherwise an unreachable host ends the play here, with success.
  any_errors_fatal: false
  failed_when: false

- name: Warn about a Tomcat that could not be stopped
  ansible.builtin.debug:
    msg: >-
      WARNING: {{ cluster_turn.host }} gets no users any more, but its Tomcat could not be stopped: {{ __tomcat_removal.msg | default('') }}
      If it has left for good, replace the AJP secret with steadfast.ha.tomcat_rotate.
      It also keeps the key of encrypted sessions. To replace that, add -e ha_secrets=ajp,replication, which ends all sessions.
      Run there: systemctl disable --now {{ cluster_turn.names | map('regex_replace', '^', tomcat_service_name ~ '@') | join(' ') }}
  when: __tomcat_removal.failure is not defined

- name: Remove the secrets from a host that has left the inventory
  ansible.builtin.include_tasks:
    file: ../../cluster/tasks/remove_secrets.yml
    apply:
      remote_user: "{{ hostvars[inventory_hostname].ansible_user | default(omit) }}"
  vars:
    cluster_hosts: ["{{ cluster_turn.host if cluster_turn.host in groups.all else cluster_turn.address }}"]
  when: __tomcat_removal.failure is defined and cluster_turn.members | length > 0
