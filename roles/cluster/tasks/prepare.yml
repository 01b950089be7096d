---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install what the settings need, such as nftables or chrony
  when: "'node_packages' in __cluster_plan.phases"
  block:
    - name: Install the packages for the settings
      ansible.builtin.include_tasks: ../../cluster/tasks/install_for_node.yml
      when: "'node_packages' in __cluster_steps"

    - name: Read the nodes again, because a package can bring files that the settings change
      ansible.builtin.include_tasks: ../../cluster/tasks/plan.yml
      vars:
        cluster_done: tools

- name: Make the settings, unless the tag config is left out
  when: __cluster_plan.prepares
  block:
    - name: Set names, firewall, clock, kernel, watchdog and SELinux, as far as the plan names them
      ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/configure_node.yml"
      when: inventory_hostname not in __cluster_plan.later_hosts

    - name: Watch what the settings have done
      ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
      vars:
        cluster_watched: watch_settings
      when: "'watch_settings' in __cluster_plan.phases"

    - name: Make the same settings on the nodes that serve
      ansible.builtin.include_tasks: ../../cluster/tasks/configure_node.yml
      when: inventory_hostname in __cluster_plan.later_hosts

    - name: Watch what they have done there
      ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
      vars:
        cluster_watched: watch_later_settings
      when: "'watch_later_settings' in __cluster_plan.phases"

    - name: Check that these settings are in force
      ansible.builtin.include_tasks: ../../cluster/tasks/check_node.yml
      when: __cluster_plan.checks_node

    - name: Repeat the checks that had to wait for names or ports
      ansible.builtin.include_tasks: ../../cluster/tasks/plan.yml
      vars:
        cluster_done: settings
      when: __cluster_plan.retests_after_settings
