---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: pacemaker_detection_ms
  short_description: Compute how long corosync needs to notice a lost node
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - Adds the timeouts C(token) and C(consensus), as corosync computes them for this number of nodes.
  positional: node_count
  options:
    _input:
      description: The variable C(pacemaker_totem).
      type: dict
      required: true
    node_count:
      description: The number of nodes.
      type: int
      required: true

EXAMPLES: |
  result: "{{ {'token': 3000} | steadfast.ha.pacemaker_detection_ms(3) }}"

RETURN:
  _value:
    description: Milliseconds until the other nodes have a new membership, at most.
    type: int
