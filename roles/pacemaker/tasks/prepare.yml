---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Prepare the node for the resources
  when: inventory_hostname in __pacemaker_hosts.prepare
  block:
    - name: Create the directory of the link monitor
      ansible.builtin.file:
        path: "{{ __pacemaker_render.config.link_agent.path | dirname }}"
        state: directory
        mode: "0755"

    - name: Install the link monitor
      ansible.builtin.copy:
        dest: "{{ __pacemaker_render.config.link_agent.path }}"
        content: "{{ __pacemaker_render.config.link_agent.content }}"
        mode: "0755"
      diff: false

    # A unit that runs is not stopped: it may serve clients.
    - name: Disable the units that Pacemaker starts
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        enabled: false
      loop: "{{ __pacemaker_validation.validation.enabled_units }}"
