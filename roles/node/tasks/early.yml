---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The other steps need the results of these.
- name: Create SSH keys, and log in to iSCSI targets
  steadfast.ha.node_apply:
    change: "{{ __node_config.changes[item] }}"
  loop: "{{ __node_config.early }}"
