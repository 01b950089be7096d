---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Forget a refusal that the play has rescued
  ansible.builtin.set_fact:
    __cluster_stop_reason: ""

- name: Close the firewall for former members at the end of the play
  ansible.builtin.debug:
    msg: The firewall gets its last change at the end of this play. Until then, it admits what it has admitted before.
  changed_when: true
  notify: Close the firewall for former members
  when: "'last' in __node_config.changes"
