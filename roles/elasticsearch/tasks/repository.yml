---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Only the role's own download sees this source. The machine may have Elastic's line for the same repository, now or later,
# and apt refuses one repository with two keys.
- name: Read the repository on Debian
  when: ansible_facts['os_family'] == 'Debian'
  vars:
    __elasticsearch_apt_dir: "{{ __elasticsearch_config.download | dirname }}/apt"
  block:
    # The key comes from the same server as the packages. So apt takes only the key with this fingerprint from the file.
    - name: Write the source for apt
      steadfast.ha.node_files:
        files:
          - {path: ["{{ __elasticsearch_apt_dir }}", "{{ __elasticsearch_apt_dir }}/lists", "{{ __elasticsearch_apt_dir }}/sources"], state: directory}
          - path: ["{{ __elasticsearch_apt_dir }}/apt.conf"]
            content: |
              Dir::Etc::SourceList "/dev/null";
              Dir::Etc::SourceParts "{{ __elasticsearch_apt_dir }}/sources";
              Dir::State::Lists "{{ __elasticsearch_apt_dir }}/lists";
              Dir::Cache::pkgcache "";
              Dir::Cache::srcpkgcache "";
              APT::Update::Error-Mode "any";
              #clear APT::Update::Post-Invoke;
              #clear APT::Update::Post-Invoke-Success;
          - path: ["{{ __elasticsearch_apt_dir }}/sources/elasticsearch.sources"]
            content: |
              Types: deb
              URIs: {{ __cluster_steps.repository.url }}/packages/{{ __elasticsearch_config.version | split('.') | first }}.x/apt
              Suites: stable
              Components: main
              Signed-By: {{ __elasticsearch_apt_dir }}/key.asc {{ __cluster_steps.repository.fingerprint | upper }}
            # The address may have a password.
            mode: "0600"
      diff: false

    - name: Download the signing key of the repository
      ansible.builtin.get_url:
        url: "{{ __cluster_steps.repository.url }}/GPG-KEY-elasticsearch"
        dest: "{{ __elasticsearch_apt_dir }}/key.asc"
        force: true
        mode: "0644"

    - name: Download the package lists  # noqa: command-instead-of-module
      ansible.builtin.command:
        argv: [apt-get, -c, "{{ __elasticsearch_apt_dir }}/apt.conf", -o, Acquire::Retries=2, update]
      changed_when: true

  rescue:
    - name: Fail with a hint how to install without the repository
      ansible.builtin.fail:
        msg: >-
          Cannot use {{ __cluster_steps.repository.url }}: {{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) }}.
          The repository has to be signed by the key
          {{ __cluster_steps.repository.fingerprint }} (elasticsearch_repository_key_fingerprint).
          Without internet, set elasticsearch_repository_url to a mirror,
          or set elasticsearch_install=archive and elasticsearch_source.

- name: Import the signing key of the repository on EL
  ansible.builtin.rpm_key:
    key: "{{ __cluster_steps.repository.url }}/GPG-KEY-elasticsearch"
    fingerprint: "{{ __cluster_steps.repository.fingerprint }}"
  when: ansible_facts['os_family'] == 'RedHat'

# Not enabled, so that an update of the machine does not change the version. Without gpgkey, so that dnf imports no other key.
- name: Add the repository on EL
  ansible.builtin.yum_repository:
    name: steadfast-elasticsearch
    description: Elasticsearch
    baseurl: "{{ __cluster_steps.repository.url }}/packages/{{ __elasticsearch_config.version | split('.') | first }}.x/yum"
    gpgcheck: true
    enabled: false
    mode: "0644"
  when: ansible_facts['os_family'] == 'RedHat'
