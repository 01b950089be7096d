---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: node_other_sources
  short_description: List further addresses that the packets of a node come from
  version_added: 2.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - Returns the addresses by which a node reaches the targets, without the first IPv4 address of each interface.
    - If a target is an IPv6 address, all global IPv6 addresses of the node are returned.
  positional: targets
  options:
    _input:
      description: The variable C(ansible_facts) of a node.
      type: dict
      required: true
    targets:
      description: Addresses at which members listen.
      type: list
      elements: str
      required: true

EXAMPLES: |
  result: "{{ ansible_facts | steadfast.ha.node_other_sources(['2001:db8::11']) }}"

RETURN:
  _value:
    description: The addresses, without prefix length.
    type: list
    elements: str
