---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: node_ipv6_sources
  short_description: List the addresses that the IPv6 packets of a node come from
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - Returns the first global and the link-local address of each interface that has both.
  positional: vips
  options:
    _input:
      description: The variable C(ansible_facts) of a node.
      type: dict
      required: true
    vips:
      description: The addresses that move between nodes. They are left out.
      type: list
      elements: str
      required: true

EXAMPLES: |
  result: "{{ ansible_facts | steadfast.ha.node_ipv6_sources(['2001:db8::10/64']) }}"

RETURN:
  _value:
    description: The addresses, without prefix length.
    type: list
    elements: str
