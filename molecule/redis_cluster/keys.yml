---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Writes or reads a thousand keys from the client. Variables: keys ("write" or "read"), and optionally keys_port and keys_ca (the CA file,
# for TLS).
- name: Write or read a thousand keys
  hosts: lab_clients
  gather_facts: false
  tasks:
    # Not in prepare.yml: the drills before have to work without it.
    - name: Install the client library
      ansible.builtin.apt:
        name: python3-redis
        install_recommends: false

    - name: "Keys: {{ keys }}"
      ansible.builtin.command:
        argv: [python3, -c, "{{ scenario_keys }}", "{{ keys }}", "{{ keys_port | default(7000) }}", "{{ keys_ca | default('') }}"]
      changed_when: keys == 'write'
