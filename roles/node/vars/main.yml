---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__node_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('node') }}"

# The result of the step render. Its keys are in plugins/module_utils/node/types.py.
__node_config: "{{ __node_render.config }}"

# The systems then refuse a port in their files that their openings do not have. A daemon that runs has shown that its port is open.
__node_opens_for_first_start: >-
  {{ node_manage_firewall is none and __node_state.host_firewall.name | default('') in ['firewalld', 'ufw'] and not __node_state.daemons }}
