---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Three servers with a shared disk. One of them exports it as an iSCSI target behind a virtual address.
#
#   ansible-playbook -i inventories/pacemaker_iscsi playbooks/pacemaker.yml
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    pacemaker:
      hosts:
        san1: {ansible_host: 192.0.2.11, pacemaker_addresses: [198.51.100.11, 192.0.2.11]}
        san2: {ansible_host: 192.0.2.12, pacemaker_addresses: [198.51.100.12, 192.0.2.12]}
        san3: {ansible_host: 192.0.2.13, pacemaker_addresses: [198.51.100.13, 192.0.2.13]}
