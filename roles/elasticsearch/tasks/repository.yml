---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Add the repository on Debian
  when: __cluster_host.state.os_family == 'Debian'
  block:
    - name: Download the signing key of the repository
      ansible.builtin.get_url:
        url: "{{ elasticsearch_repository_url }}/GPG-KEY-elasticsearch"
        dest: /etc/apt/keyrings/steadfast-elasticsearch.asc
        force: true
        mode: "0644"

    # The key comes from the same server as the packages. So apt takes only the key with this fingerprint from the file.
    - name: Write the source for apt
      ansible.builtin.copy:
        content: |
          Types: deb
          URIs: {{ elasticsearch_repository_url }}/packages/{{ elasticsearch_version | split('.') | first }}.x/apt
          Suites: stable
          Components: main
          Signed-By: /etc/apt/keyrings/steadfast-elasticsearch.asc {{ elasticsearch_repository_key_fingerprint | upper }}
        dest: /etc/apt/sources.list.d/steadfast-elasticsearch.sources
        mode: "0644"

    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
        update_cache_retries: 2
  rescue:
    # With it, each 'apt update' on this machine would fail.
    - name: Remove the source and its key
      steadfast.ha.node_files:
        files:
          - {path: [/etc/apt/sources.list.d/steadfast-elasticsearch.sources, /etc/apt/keyrings/steadfast-elasticsearch.asc], state: absent}

    - name: Fail with a hint how to install without the repository
      ansible.builtin.fail:
        msg: >-
          Cannot use {{ elasticsearch_repository_url }}: {{ ansible_failed_result.msg }}. The repository has to be signed by the key
          {{ elasticsearch_repository_key_fingerprint }} (elasticsearch_repository_key_fingerprint).
          Without internet, set elasticsearch_repository_url to a mirror,
          or set elasticsearch_install=archive and elasticsearch_source.

- name: Import the signing key of the repository on EL
  ansible.builtin.rpm_key:
    key: "{{ elasticsearch_repository_url }}/GPG-KEY-elasticsearch"
    fingerprint: "{{ elasticsearch_repository_key_fingerprint }}"
  when: __cluster_host.state.os_family == 'RedHat'

# Not enabled, so that an update of the machine does not change the version. Without gpgkey, so that dnf imports no other key.
- name: Add the repository on EL
  ansible.builtin.yum_repository:
    name: steadfast-elasticsearch
    description: Elasticsearch
    baseurl: "{{ elasticsearch_repository_url }}/packages/{{ elasticsearch_version | split('.') | first }}.x/yum"
    gpgcheck: true
    enabled: false
    mode: "0644"
  when: __cluster_host.state.os_family == 'RedHat'
