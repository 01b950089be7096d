---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: node_own_addresses
  short_description: List the IPv4 addresses that stay on a node
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - Returns the first IPv4 address of each interface but loopback. That of the default route comes first.
  positional: cluster_address
  options:
    _input:
      description: The variable C(ansible_facts) of a node.
      type: dict
      required: true
    cluster_address:
      description: The address in the cluster network. It comes last.
      type: str
      default: ''

EXAMPLES: |
  result: "{{ ansible_facts | steadfast.ha.node_own_addresses }}"

RETURN:
  _value:
    description: The addresses, without prefix length.
    type: list
    elements: str
