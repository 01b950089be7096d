---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Root is needed on the nodes. The client and the host of the power commands use the user that Ansible logs in as.
__drill_become: "{{ drill_become | bool and item in query('steadfast.ha.drill_pending', 'nodes') }}"
