---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Rules that are older than the service user admit each account that comes later.
- name: Load the firewall rules again for a new service user
  ansible.builtin.shell:
    cmd: /usr/bin/python3 /usr/local/lib/steadfast/firewall check || systemctl try-reload-or-restart steadfast-firewall.service
    removes: /etc/systemd/system/steadfast-firewall.service
  register: __node_firewall_check
  changed_when: "'does not match' in __node_firewall_check.stdout"
