---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: redis_cluster_arguments
  short_description: Write the arguments of a directive of redis.conf
  version_added: 4.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - A text is quoted if its directive takes only one. Booleans become C(yes) and C(no).
  options:
    _input:
      description: The value.
      type: raw
      required: true
    directive:
      description: The name of the directive.
      type: str
      required: true

EXAMPLES: |
  result: "{{ 'a b' | steadfast.ha.redis_cluster_arguments('tls-key-file-pass') }}"

RETURN:
  _value:
    description: What follows the name of the directive.
    type: str
