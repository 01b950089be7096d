---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The cluster still runs as before.
- name: Set up the blank disks of SBD
  when: __cluster_plan.details.sbd.blank_disks | length > 0
  vars:
    __pacemaker_blank_disks: "{{ __cluster_plan.details.sbd.blank_disks | map('extract', __cluster_files.config.sbd.devices) | list }}"
  block:
    - name: Write the header of SBD on the blank disks
      steadfast.ha.pacemaker_step:
        step: write_sbd_disks
        disks: "{{ dict(__pacemaker_blank_disks | product([''])) }}"
        watchdog_timeout: "{{ __cluster_files.config.sbd.watchdog_timeout }}"
      register: __pacemaker_sbd_headers
      when: inventory_hostname == __pacemaker_coordinator

    - name: Check that each node sees the new headers
      steadfast.ha.pacemaker_step:
        step: check_sbd_disks
        disks: "{{ dict(__pacemaker_blank_disks | zip(hostvars[__pacemaker_coordinator]['__pacemaker_sbd_headers'].uuids)) }}"

- name: Remove from the CIB what relies on the former settings of SBD
  ansible.builtin.command:
    argv: [cibadmin, --delete, --xpath, "/cib/configuration//*[@id='{{ item }}']"]
  loop: "{{ __cluster_files.validation.sbd.withdrawn_ids }}"
  changed_when: true
