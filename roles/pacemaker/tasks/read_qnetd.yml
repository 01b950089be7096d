---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Read the CA certificate of qnetd
  ansible.builtin.slurp:
    src: "{{ pacemaker_qnetd_database_dir }}/qnetd-cacert.crt"
  delegate_to: "{{ pacemaker_qdevice.qnetd | default(inventory_hostname) }}"
  # While qnetd is down, the certificates of the nodes stay as they are.
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false
  register: __pacemaker_qnetd_ca
  when: pacemaker_qdevice.qnetd is defined
