---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: tomcat_class
  short_description: Expand the short name of a valve or an interceptor
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For templates of C(server.xml). A full class name stays as it is.
  options:
    _input:
      description: The short or the full name.
      type: str
      required: true

EXAMPLES: |
  result: "{{ 'TcpFailureDetector' | steadfast.ha.tomcat_class }}"

RETURN:
  _value:
    description: The full name. It is empty for a class that Tomcat no longer needs.
    type: str
