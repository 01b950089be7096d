---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Start pcsd
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services.pcsd }}"
    state: started
    enabled: true
  when: "'start_pcsd' in __cluster_steps"

- name: Set the password of hacluster
  steadfast.ha.pacemaker_step: &login
    step: password
    user: "{{ __pacemaker_layout.user }}"
    password: "{{ __pacemaker_values.hacluster_password }}"
  when: "'pcs_account' in __cluster_steps"

# A token stays valid when the password changes, also that of a former member.
- name: Revoke the tokens that pcsd has issued
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __pacemaker_layout.pcsd_dir }}/pcs_users.conf"], state: absent}
  when: "'revoke_pcs' in __cluster_steps"

- name: Authenticate pcs on all nodes
  steadfast.ha.pacemaker_step:
    <<: *login
    pcs_hosts: "{{ __cluster_files.config.pcs_hosts }}"
  # pcs sends the tokens to all members, and two at once would disagree about their version.
  throttle: 1
  when: "'pcs_login' in __cluster_steps"
