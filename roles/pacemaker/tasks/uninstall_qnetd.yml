---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For the host of qnetd, after the play that has uninstalled the members.
- name: Read what the role has brought for qnetd
  steadfast.ha.cluster_uninstall: {system: qnetd, step: read}
  register: __pacemaker_qnetd

- name: List the clusters that have a certificate of qnetd, or are connected
  ansible.builtin.shell:
    cmd: ls {{ pacemaker_qnetd_database_dir | quote }}; corosync-qnetd-tool -l; true
  register: __pacemaker_qnetd_clients
  check_mode: false
  changed_when: false

- name: Uninstall qnetd
  when: __pacemaker_qnetd.is_set_up
  vars:
    __pacemaker_removed: "{{ groups.all | map('extract', hostvars) | map(attribute='__cluster_host.params.cluster_name', default='') | list }}"
    __pacemaker_others: >-
      {{ __pacemaker_qnetd_clients.stdout | regex_findall('(?m)^(?:cluster-|Cluster ")(.*)(?:[.]crt|":)$') | reject('in', __pacemaker_removed) | list }}
  block:
    - name: Show the plan for qnetd
      ansible.builtin.debug:
        msg: >-
          {{ 'qnetd stays, because it serves ' ~ __pacemaker_others | join(', ') if __pacemaker_others
             else 'With -e ha_confirm=yes, this is removed: ' ~ (__pacemaker_qnetd.removal.packages + __pacemaker_qnetd.removal.paths) | join(' ') }}

    - name: Stop if qnetd cannot be removed
      ansible.builtin.fail:
        msg: "{{ __pacemaker_qnetd.problems | join('; ') }}"
      when: __pacemaker_others | length == 0 and __pacemaker_qnetd.problems | length > 0

    - name: Stop and remove qnetd
      steadfast.ha.cluster_uninstall:
        system: qnetd
        step: "{{ item }}"
      loop: [prepare, stop, remove]
      when: __pacemaker_others | length == 0 and ha_confirm | default(false) | bool
