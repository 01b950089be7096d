---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The cluster still runs as before.
- name: Write the header of SBD on the blank disks
  steadfast.ha.pacemaker_step:
    step: write_sbd_disks
    disks: "{{ __cluster_steps.new_sbd_headers.disks }}"
    watchdog_timeout: "{{ __cluster_files.config.sbd.watchdog_timeout }}"
  register: __pacemaker_sbd_headers
  when: "'new_sbd_headers' in __cluster_steps"

- name: Check that each node sees the new headers
  steadfast.ha.pacemaker_step:
    step: check_sbd_disks
    disks: "{{ dict(__cluster_steps.check_sbd_headers.names | zip(hostvars[__pacemaker_coordinator]['__pacemaker_sbd_headers'].uuids)) }}"
  changed_when: false
  when: "'check_sbd_headers' in __cluster_steps"

- name: Remove from the CIB what relies on the former settings of SBD
  ansible.builtin.command:
    argv: [cibadmin, --delete, --xpath, "/cib/configuration//*[@id='{{ item }}']"]
  loop: "{{ __cluster_steps.withdraw_sbd.names }}"
  changed_when: true
  when: "'withdraw_sbd' in __cluster_steps"
