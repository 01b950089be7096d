---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: tomcat_ports
  short_description: List the ports of one kind of all Tomcat instances on a host
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For firewall openings. A port that an instance declares is used as it is.
  positional: first_ports, step, kind
  options:
    _input:
      description: The variable C(tomcat_instances).
      type: list
      elements: dict
      required: true
    first_ports:
      description: The variable C(tomcat_ports).
      type: dict
      required: true
    step:
      description: The variable C(tomcat_port_step).
      type: int
      required: true
    kind:
      description: A key of C(tomcat_ports), such as V(ajp).
      type: str
      required: true

EXAMPLES: |
  result: "{{ [{'name': 'a'}, {'name': 'b'}] | steadfast.ha.tomcat_ports({'ajp': 8009}, 100, 'ajp') }}"

RETURN:
  _value:
    description: One port for each instance.
    type: list
    elements: int
