---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install the role's agents, and set what starts at boot
  when: inventory_hostname in __pacemaker_hosts.prepare
  block:
    - name: Create the directories for the systemd drop-ins
      steadfast.ha.node_files:
        files:
          - {path: "{{ __cluster_files.config.drop_ins | map(attribute='path') | map('dirname') | unique | list }}", state: directory}

    - name: Install the agents for links, health checks and cloud addresses, and the start guard
      steadfast.ha.node_files:
        files: "{{ __cluster_files.config.agents }}"
      diff: false

    - name: Tell the start guard that Pacemaker has already started in this boot
      ansible.builtin.copy:
        dest: /run/steadfast-pacemaker-may-start
        content: ""
        mode: "0644"
      when:
        - __cluster_files.config.units.pacemaker.pid > 0
        - __cluster_files.config.drop_ins | selectattr('template', 'eq', 'start-guard.conf.j2') | list | length > 0

    - name: Write the systemd drop-ins that keep a fenced node from returning too early
      ansible.builtin.copy:
        dest: "{{ __cluster_files.config.drop_ins[item].path }}"
        content: "{{ __cluster_files.config.drop_ins[item].content }}"
        mode: "0644"
      loop: "{{ range(__cluster_files.config.drop_ins | length) | list }}"
      diff: false
      register: __pacemaker_drop_ins

    - name: Reload systemd  # noqa: no-handler
      ansible.builtin.systemd_service:
        daemon_reload: true
      when: __pacemaker_drop_ins is changed

    # A unit that runs is not stopped: it may serve clients.
    - name: Disable the units that Pacemaker starts
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        enabled: false
      loop: "{{ __cluster_files.validation.enabled_units }}"
