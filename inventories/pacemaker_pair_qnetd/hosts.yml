---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Two servers, and a third host that only votes: it decides which server keeps the quorum when they do not hear each other.
#
#   ansible -i inventories/pacemaker_pair_qnetd pacemaker --become -m ansible.builtin.file -a "path=/srv/share state=directory"
#   ansible-playbook -i inventories/pacemaker_pair_qnetd playbooks/pacemaker.yml
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    pacemaker:
      hosts:
        db1: {ansible_host: 192.0.2.11, pacemaker_addresses: [198.51.100.11, 192.0.2.11]}
        db2: {ansible_host: 192.0.2.12, pacemaker_addresses: [198.51.100.12, 192.0.2.12]}
    pacemaker_qnetd:
      hosts:
        arbiter: {ansible_host: 192.0.2.13}
