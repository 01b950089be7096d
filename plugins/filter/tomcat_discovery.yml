---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: tomcat_discovery
  short_description: Decide whether verify judges a cluster by what its nodes have
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For the role tomcat. A cluster that the roles have not built is not judged by the variables.
  positional: params
  options:
    _input:
      description: What M(steadfast.ha.cluster_read) has returned on each host.
      type: list
      elements: dict
      required: true
    params:
      description: The checked variables of this host, or none.
      type: dict
      required: true

EXAMPLES: |
  result: "{{ [] | steadfast.ha.tomcat_discovery(none) }}"

RETURN:
  _value:
    description: Options for M(steadfast.ha.tomcat_info). Empty if the variables count.
    type: dict
