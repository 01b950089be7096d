---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The host pattern __target, or an error if it matches no host: Ansible itself would end with 0. A syntax check has no inventory, and passes.
__target_found: >-
  {{ __target if groups['all'] | length == 0 or query('ansible.builtin.inventory_hostnames', __target) | length > 0
     else undef(hint="The inventory has no hosts in '" ~ __target ~ "'. Name your group: -e target=GROUP") }}
