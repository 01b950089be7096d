---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: heartbeat_to_pacemaker
  short_description: Convert the files of heartbeat to variables of the role pacemaker
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - The playbook C(steadfast.ha.heartbeat_to_pacemaker) uses it. It fails if the files have errors.
  positional: haresources, own_scripts
  options:
    _input:
      description: The text of C(ha.cf).
      type: str
      required: true
    haresources:
      description: The text of C(haresources).
      type: str
      required: true
    own_scripts:
      description: The names of the files in C(resource.d).
      type: list
      elements: str
      default: []

EXAMPLES: |
  result: "{{ lookup('ansible.builtin.file', 'ha.cf') | steadfast.ha.heartbeat_to_pacemaker(lookup('ansible.builtin.file', 'haresources')) }}"

RETURN:
  _value:
    description: C(variables) has the variables, C(text) has them as a YAML file, and C(left) lists what you have to do by hand.
    type: dict
