---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Every host fails, so that a rescue goes on with all of them. The first host prints the reason.
- name: Stop with an error
  ansible.builtin.fail:
    msg: "{{ (inventory_hostname == ansible_play_hosts[0]) | ternary(cluster_error, 'See ' ~ ansible_play_hosts[0] ~ '.') }}"
