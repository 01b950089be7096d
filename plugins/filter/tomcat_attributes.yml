---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: tomcat_attributes
  short_description: Write a dictionary as XML attributes
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For templates of C(server.xml). Keyword arguments are defaults. The input replaces them, but a null keeps the default.
  options:
    _input:
      description: Each attribute with its value.
      type: dict
      required: true

EXAMPLES: |
  result: "{{ {'maxThreads': 50} | steadfast.ha.tomcat_attributes(connectionTimeout=20000) }}"

RETURN:
  _value:
    description: The attributes, escaped, and separated by spaces.
    type: str
