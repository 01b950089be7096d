---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: pacemaker_settling_ms
  short_description: Compute how long Pacemaker waits for its updates about a lost node
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - The role C(pacemaker) uses it for the default of the property C(transition-delay).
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
  result: "{{ {'token': 3000} | steadfast.ha.pacemaker_settling_ms(3) }}"

RETURN:
  _value:
    description: Milliseconds.
    type: int
