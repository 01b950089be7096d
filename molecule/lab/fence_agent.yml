---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The fence agent of the lab, and the token that it shows to the power service.
- name: Bring the lab's fence agent
  hosts: "{{ lab_fenced_group | default('pacemaker') }}"
  gather_facts: false
  tasks:
    - name: Bring the agent
      ansible.builtin.copy:
        src: agents/fence_steadfast_lab
        dest: /usr/sbin/fence_steadfast_lab
        mode: "0755"

    - name: Bring its token
      ansible.builtin.copy:
        content: "{{ lab_power_token }}\n"
        dest: /etc/steadfast-lab.token
        mode: "0600"
      no_log: true
