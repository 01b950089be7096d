---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The fence agent of the lab, and its token for the power service.
- name: Install the fence agent of the lab
  hosts: "{{ lab_fenced_group | default('pacemaker') }}"
  gather_facts: false
  tasks:
    - name: Install the agent
      ansible.builtin.copy:
        src: agents/fence_steadfast_lab
        dest: /usr/sbin/fence_steadfast_lab
        mode: "0755"

    - name: Install the token
      ansible.builtin.copy:
        content: "{{ lab_power_token }}\n"
        dest: /etc/steadfast-lab.token
        mode: "0600"
      no_log: true
