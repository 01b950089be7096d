---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Drafts a group without touching a node, in plays of several kinds. The tests put tasks.yml of this folder in the place of the
# role's own, and call that the role "rendered".
- name: Debian
  hosts: debian
  gather_facts: false
  tasks: &draft
    - name: Draft
      ansible.builtin.include_role:
        name: rendered

- name: Redhat
  hosts: redhat
  gather_facts: false
  tasks: *draft

- name: Serial
  hosts: debian
  serial: 1
  gather_facts: false
  tasks: *draft

- name: Free
  hosts: debian
  strategy: free
  gather_facts: false
  tasks: *draft

- name: Limited
  hosts: debian[0]
  gather_facts: false
  tasks: *draft

- name: Wrong
  hosts: debian
  gather_facts: false
  vars:
    keepalived_instnces: []
    keepalived_replace_config: perhaps
    keepalived_vip: 192.0.2.1
    keepalived_scripts: [{name: chk, command: "{{ no_such_variable }}"}]
  tasks: *draft
