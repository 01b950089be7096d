---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The plan has refused a directory with foreign entries, unless it has this owner and mode already.
- name: Create the directory of the configuration
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __elasticsearch_config.config_dir }}"], state: directory, group: "{{ __elasticsearch_config.service_group }}", mode: "3770", entries: ["*"]}

- name: Look for elasticsearch.yml
  ansible.builtin.stat:
    path: "{{ __elasticsearch_config.config_dir }}/elasticsearch.yml"
    get_checksum: false
    get_mime: false
    get_attributes: false
  register: __elasticsearch_yml
  when: "'install_package' in __cluster_steps"

# From version 8 on, a first installation configures security by itself: it moves the directory certs away, puts its own
# certificates there, and adds passwords to the keystore. The role replaces this file before the node starts.
- name: Keep the package from configuring security
  steadfast.ha.node_files:
    files:
      - path: ["{{ __elasticsearch_config.config_dir }}/elasticsearch.yml"]
        content: "xpack.security.autoconfiguration.enabled: false\n"
        group: "{{ __elasticsearch_config.service_group }}"
        mode: "0640"
  when:
    - "'install_package' in __cluster_steps"
    - not __elasticsearch_yml.stat.exists

- name: Install the package on Debian
  when: ansible_facts['os_family'] == 'Debian'
  block:
    # Only in the turn of the node: an update of the machine must not upgrade it earlier.
    - name: Pin the Elasticsearch version in apt
      ansible.builtin.copy:
        content: "Package: elasticsearch\nPin: version {{ __elasticsearch_config.version }}\nPin-Priority: 1001\n"
        dest: /etc/apt/preferences.d/steadfast-elasticsearch
        mode: "0644"

    - name: Install the package without starting it
      ansible.builtin.apt:
        deb: "{{ __elasticsearch_config.download }}"
        policy_rc_d: 101
      environment:
        NEEDRESTART_SUSPEND: "1"
      when: "'install_package' in __cluster_steps"

- name: Install the package on EL
  ansible.builtin.dnf:
    name: "{{ __cluster_steps.install_package.name }}"
    enablerepo: "{{ __cluster_steps.install_package.repositories }}"
    # The role has compared that file with its checksum, and has not imported a key for it.
    disable_gpg_check: "{{ __cluster_steps.install_package.is_file }}"
  environment:
    # With it, the scripts of packages cannot reach systemd.
    SYSTEMD_OFFLINE: "1"
  when:
    - "'install_package' in __cluster_steps"
    - ansible_facts['os_family'] == 'RedHat'
