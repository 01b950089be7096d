---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Installs cluster_packages. A package must not start a daemon that has no configuration yet, nor restart one that runs.
- name: Install packages on Debian
  when: ansible_facts['os_family'] == 'Debian'
  environment:
    NEEDRESTART_SUSPEND: "1"
  block:
    - name: Install packages without starting them
      ansible.builtin.apt: &apt
        name: "{{ cluster_packages }}"
        state: "{{ cluster_package_state | default('present') }}"
        install_recommends: false
        policy_rc_d: 101
      # Otherwise the first failure would end the play for the hosts that have nothing to install.
      any_errors_fatal: false
  rescue:
    # Package lists that are some weeks old name files that the archive no longer has.
    - name: Update the package lists, and install packages
      ansible.builtin.apt:
        <<: *apt
        update_cache: true

- name: Install packages on EL
  when: ansible_facts['os_family'] == 'RedHat'
  block:
    - name: Install packages without restarting them
      ansible.builtin.dnf:
        name: "{{ cluster_packages }}"
        state: "{{ cluster_package_state | default('present') }}"
      environment:
        # With it, the scripts of packages cannot reach systemd.
        SYSTEMD_OFFLINE: "1"

    - name: Let systemd read the units of the packages
      ansible.builtin.systemd_service:
        daemon_reload: true
