---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Start pcsd
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services.pcsd }}"
    state: started
    enabled: true
  when: &runs_pcsd not __cluster_values.by_host[inventory_hostname].is_pcsd_stopped

- name: Set the password of hacluster
  steadfast.ha.pacemaker_step: &login
    step: password
    user: "{{ pacemaker_user }}"
    password: "{{ __cluster_values.by_host[inventory_hostname].hacluster_password }}"

# A token stays valid when the password changes, also that of a former member.
- name: Revoke the tokens that pcsd has issued
  steadfast.ha.node_files:
    files:
      - {path: ["{{ pacemaker_pcsd_dir }}/pcs_users.conf"], state: absent}
  when: "'password' in __cluster_host.params.rotates"

- name: Authenticate pcs on all nodes
  steadfast.ha.pacemaker_step:
    <<: *login
    pcs_hosts: "{{ __cluster_files.config.pcs_hosts }}"
  # pcs sends the tokens to all members, and two at once would disagree about their version.
  throttle: 1
  when: *runs_pcsd
