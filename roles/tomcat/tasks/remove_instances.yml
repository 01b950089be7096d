---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A host that the inventory no longer has is reached at its last address, as the user of this member.
- name: Stop the Tomcat that left the inventory
  steadfast.ha.tomcat_step:
    step: remove
    remove:
      names: "{{ __cluster_steps.remove.names }}"
      host: "{{ __cluster_steps.remove.host }}"
      members: "{{ __cluster_steps.remove.members }}"
    service_name: "{{ __cluster_steps.remove.service_name }}"
    record_file: "{{ __tomcat_config.record_file }}"
    timeout: "{{ __cluster_steps.remove.drain_seconds }}"
  delegate_to: "{{ __cluster_steps.remove.target }}"
  remote_user: "{{ hostvars[inventory_hostname].ansible_user | default(omit) }}"
  register: __tomcat_removal
  ignore_unreachable: true
  # Otherwise an unreachable host ends the play here, with success.
  any_errors_fatal: false
  failed_when: false

- name: Warn about a Tomcat that could not be stopped
  ansible.builtin.debug:
    msg: >-
      WARNING: {{ __cluster_steps.remove.host }} gets no users any more, but its Tomcat could not be stopped: {{ __tomcat_removal.msg | default('') }}
      If it has left for good, replace the AJP secret with steadfast.ha.tomcat_rotate.
      It also keeps the key of encrypted sessions. To replace that, add -e ha_secrets=ajp,replication, which ends all sessions.
      Run there: systemctl disable --now {{ __cluster_steps.remove.names | map('regex_replace', '^', __cluster_steps.remove.service_name ~ '@') | join(' ') }}
  when: __tomcat_removal.failure is not defined

- name: Remove the secrets from a host that has left the inventory
  ansible.builtin.include_tasks:
    file: ../../cluster/tasks/remove_secrets.yml
    apply:
      remote_user: "{{ hostvars[inventory_hostname].ansible_user | default(omit) }}"
  when:
    - "'remove_secrets' in __cluster_steps"
    - __tomcat_removal.failure is defined
