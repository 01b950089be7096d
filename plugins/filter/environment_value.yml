---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: environment_value
  short_description: Quote a value for an environment file
  version_added: 4.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For a file that systemd reads by C(EnvironmentFile=). A value that needs no quotes, or is in quotes as a whole, stays as it is.
  options:
    _input:
      description: The value.
      type: raw
      required: true
    always:
      description: Put each value into quotes, also one that has its own.
      type: bool
      default: false

EXAMPLES: |
  result: "{{ 'a$b' | steadfast.ha.environment_value }}"

RETURN:
  _value:
    description: What follows the equals sign.
    type: str
