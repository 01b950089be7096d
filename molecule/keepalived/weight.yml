---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A check with a weight, as many guides have it, and no other option.

- name: Track a check with a weight
  ansible.builtin.import_playbook: steadfast.ha.keepalived
  vars:
    keepalived_scripts:
      - {name: chk_nginx, command: /usr/bin/test ! -e /run/scenario-fails, interval: 1, weight: -60}
      - {name: chk_haproxy, service: haproxy.service, interval: 1, timeout: 3, fall: 2}

- name: Let the check fail on the master, and pass again
  hosts: node1
  gather_facts: false
  tasks:
    - name: Wait until the first member is master
      steadfast.ha.keepalived_info:
      register: before
      until: "'web' in before.held_here"
      retries: 15
      delay: 1

    - name: Let the check fail
      ansible.builtin.file:
        path: /run/scenario-fails
        state: touch
        mode: "0644"

    - name: Wait until another node answers at both addresses
      steadfast.ha.keepalived_info:
      register: during
      until: during.instances.web.state == 'backup' and during.instances.web_6.state == 'backup' and not during.problems
      retries: 15
      delay: 1

    - name: Let the check pass
      ansible.builtin.file:
        path: /run/scenario-fails
        state: absent

    - name: Wait until the addresses are back
      steadfast.ha.keepalived_info:
      register: after
      until: "'web' in after.held_here and not after.problems"
      retries: 15
      delay: 1

- name: Remove the weight
  ansible.builtin.import_playbook: steadfast.ha.keepalived
