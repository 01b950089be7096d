---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: tomcat_balancer_addresses
  short_description: List the addresses from which the balancers reach a Tomcat
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For firewall openings. A balancer without C(mod_jk_addresses) is listed by its name.
  positional: hostvars
  options:
    _input:
      description: The inventory names of the balancers.
      type: list
      elements: str
      required: true
    hostvars:
      description: The variable C(hostvars).
      type: dict
      required: true

EXAMPLES: |
  result: "{{ ['web1', 'web2'] | steadfast.ha.tomcat_balancer_addresses(hostvars) }}"

RETURN:
  _value:
    description: Addresses and inventory names.
    type: list
    elements: str
