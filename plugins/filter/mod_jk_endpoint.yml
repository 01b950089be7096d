---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: mod_jk_endpoint
  short_description: Join an address and a port for Apache
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For C(Listen) and C(VirtualHost) in templates. An IPv6 address gets brackets.
  positional: port
  options:
    _input:
      description: An IP address, or C(*).
      type: str
      required: true
    port:
      description: The port.
      type: int
      required: true

EXAMPLES: |
  result: "{{ '2001:db8::10' | steadfast.ha.mod_jk_endpoint(443) }}"

RETURN:
  _value:
    description: C(ADDRESS:PORT).
    type: str
