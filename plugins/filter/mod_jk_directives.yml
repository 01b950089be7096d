---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: mod_jk_directives
  short_description: Spell worker options as mod_jk does
  version_added: 1.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For templates of C(workers.properties). Directives that the role computes are left out.
  positional: worker_type
  options:
    _input:
      description: C(mod_jk_worker_options) or C(mod_jk_balancer_options).
      type: dict
      required: true
    worker_type:
      description: The type of the worker.
      type: str
      choices:
        - ajp13
        - lb
      required: true

EXAMPLES: |
  result: "{{ {'sticky_session': true} | steadfast.ha.mod_jk_directives('lb') }}"

RETURN:
  _value:
    description: Each directive with its value as text.
    type: dict
