---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: tomcat_send_flags
  short_description: Convert the names of send options to Tomcat's number
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For C(channelSendOptions) and C(mapSendOptions) in templates of C(server.xml).
  options:
    _input:
      description: A number, or a list of flags, as in C(tomcat_send_options).
      type: raw
      required: true

EXAMPLES: |
  result: "{{ ['use_ack', 'synchronized_ack'] | steadfast.ha.tomcat_send_flags }}"

RETURN:
  _value:
    description: The sum of the flags.
    type: int
