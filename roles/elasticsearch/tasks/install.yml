---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In the plan: prepare.
- name: Create the user and its directories
  when: "'account' in __cluster_steps"
  block:
    - name: Create the system group of Elasticsearch
      ansible.builtin.group:
        name: "{{ __elasticsearch_config.service_group }}"
        system: true

    - name: Create the system user of Elasticsearch
      ansible.builtin.user:
        name: "{{ __elasticsearch_config.service_user }}"
        group: "{{ __elasticsearch_config.service_group }}"
        system: true
        uid: "{{ __elasticsearch_config.new_uid or omit }}"
        create_home: false
        home: "{{ __cluster_steps.account.home | default(omit) }}"
        shell: "{{ __cluster_steps.account.shell | default(omit) }}"

    - name: Create the directories of Elasticsearch
      steadfast.ha.node_files:
        files: "{{ [__cluster_steps.account.directories, __elasticsearch_root_directories] | flatten(1) }}"
      vars:
        __elasticsearch_root_directories:
          - {path: "{{ __elasticsearch_config.download | dirname }}", state: directory}
          - {path: "{{ __elasticsearch_config.certificates[:1] | map(attribute='dest') | map('dirname') | list }}", state: directory}

- name: Remove the source for apt that version 3.0.0 has written
  steadfast.ha.node_files:
    files:
      - {path: "{{ __cluster_steps.remove_apt_source.paths }}", state: absent}
  when: "'remove_apt_source' in __cluster_steps"

- name: Install Java, and the tools that download and unpack Elasticsearch
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __elasticsearch_config.packages }}"
  when: "'packages' in __cluster_steps"

- name: Add the package repository of Elastic
  ansible.builtin.include_tasks: repository.yml
  when: "'repository' in __cluster_steps"

- name: Download Elasticsearch and its plugins
  ansible.builtin.get_url:
    url: "{{ item.url }}"
    dest: "{{ item.dest }}"
    checksum: "{{ item.checksum }}"
    mode: "0644"
  loop: "{{ __cluster_steps.download.from_urls }}"
  loop_control: &file
    label: "{{ item.dest | basename }}"
  when: "'download' in __cluster_steps"

- name: Copy Elasticsearch and its plugins from the controller
  ansible.builtin.copy:
    src: "{{ item.file }}"
    dest: "{{ item.dest }}"
    mode: "0644"
  diff: false
  loop: "{{ __cluster_steps.download.from_controller }}"
  loop_control: *file
  when: "'download' in __cluster_steps"

- name: Issue the TLS certificate of the node
  steadfast.ha.on_controller:
    module: steadfast.ha.elasticsearch_certificate
    arguments:
      directory: "{{ __cluster_steps.issue_certificate.directory }}"
      cluster: "{{ __cluster_steps.issue_certificate.cluster }}"
      name: "{{ inventory_hostname }}"
      names: "{{ __cluster_steps.issue_certificate.names }}"
      days: "{{ __cluster_steps.issue_certificate.days }}"
  # the first one creates the CA
  throttle: 1
  when: "'issue_certificate' in __cluster_steps"

# A running node loads them by itself.
- name: Copy the certificates
  steadfast.ha.node_files:
    files:
      - path: ["{{ item.dest }}"]
        content: "{{ lookup('ansible.builtin.file', item.file | realpath, rstrip=false) }}"
        group: "{{ __elasticsearch_config.service_group }}"
        mode: "0640"
  diff: false
  loop: "{{ __elasticsearch_config.certificates }}"
  loop_control: *file
  when: "'certificates' in __cluster_steps"

- name: Give the nodes the generated password and certificates
  ansible.builtin.include_tasks: secrets.yml
  when: "'secrets' in __cluster_plan.phases"
