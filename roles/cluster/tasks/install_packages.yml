---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Installs cluster_packages. A package must not start a daemon that has no configuration yet.
- name: Install packages on Debian
  when: ansible_facts['os_family'] == 'Debian'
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
  ansible.builtin.dnf:
    name: "{{ cluster_packages }}"
    state: "{{ cluster_package_state | default('present') }}"
