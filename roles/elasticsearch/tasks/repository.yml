---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Add the repository on Debian
  when: __elasticsearch_state.os_family == 'Debian'
  block:
    - name: Download the signing key of the repository
      ansible.builtin.get_url:
        url: "{{ elasticsearch_repository_url }}/GPG-KEY-elasticsearch"
        dest: /etc/apt/keyrings/steadfast-elasticsearch.asc
        mode: "0644"

    - name: Write the source for apt
      ansible.builtin.copy:
        content: |
          Types: deb
          URIs: {{ elasticsearch_repository_url }}/packages/{{ elasticsearch_version | split('.') | first }}.x/apt
          Suites: stable
          Components: main
          Signed-By: /etc/apt/keyrings/steadfast-elasticsearch.asc
        dest: /etc/apt/sources.list.d/steadfast-elasticsearch.sources
        mode: "0644"

    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
  rescue:
    - name: Fail with a hint how to install without the repository
      ansible.builtin.fail:
        msg: >-
          Cannot use {{ elasticsearch_repository_url }}: {{ ansible_failed_result.msg }}. Without internet, set elasticsearch_repository_url to a
          mirror, or set elasticsearch_install=archive and elasticsearch_source.

# Not enabled, so that an update of the machine does not change the version.
- name: Add the repository on EL
  ansible.builtin.yum_repository:
    name: steadfast-elasticsearch
    description: Elasticsearch
    baseurl: "{{ elasticsearch_repository_url }}/packages/{{ elasticsearch_version | split('.') | first }}.x/yum"
    gpgkey: "{{ elasticsearch_repository_url }}/GPG-KEY-elasticsearch"
    gpgcheck: true
    enabled: false
    mode: "0644"
  when: __elasticsearch_state.os_family == 'RedHat'
