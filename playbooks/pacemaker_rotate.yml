---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A new key for corosync and new tokens for pcs, with a new password for hacluster:
#   ansible-playbook steadfast.ha.pacemaker_rotate
# Members with the old and the new key do not hear each other, so corosync restarts on all nodes at once. Resources are unmanaged meanwhile and run on.
# With pacemaker_authkey or pacemaker_hacluster_password in the inventory, change these instead and run steadfast.ha.pacemaker.
- name: Rotate the corosync key and the hacluster password
  ansible.builtin.import_playbook: pacemaker.yml
  vars:
    pacemaker_rotate_authkey: true
    pacemaker_rotate_hacluster_password: true
