---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Install user, directories, Java, downloads and certificates
  when: inventory_hostname in __cluster_plan.details.installing
  block:
    - name: Create the system group of Elasticsearch
      ansible.builtin.group:
        name: "{{ elasticsearch_service_group }}"
        system: true

    - name: Create the system user of Elasticsearch
      ansible.builtin.user:
        name: "{{ elasticsearch_service_user }}"
        group: "{{ elasticsearch_service_group }}"
        system: true
        uid: "{{ __elasticsearch_config.new_uid or omit }}"
        create_home: false
        # The user of an adopted node may be one that people log in with.
        home: "{{ omit if elasticsearch_replace_config | bool and __cluster_host.state.version else '/nonexistent' }}"
        shell: "{{ omit if elasticsearch_replace_config | bool and __cluster_host.state.version else '/usr/sbin/nologin' }}"

    - name: Create the directories of Elasticsearch
      steadfast.ha.node_files:
        files: "{{ [__elasticsearch_own_directories, __elasticsearch_root_directories] | flatten(1) }}"
      vars:
        __elasticsearch_own_directories: >-
          {{ __elasticsearch_config.directory_files | rejectattr('path.0', 'in', __cluster_files.validation.kept_directories) | list }}
        __elasticsearch_root_directories:
          - {path: "{{ __elasticsearch_config.download | dirname }}", state: directory}
          - {path: "{{ __elasticsearch_config.certificates[:1] | map(attribute='dest') | map('dirname') | list }}", state: directory}

    - name: Remove the source for apt that version 3.0.0 has written
      steadfast.ha.node_files:
        files:
          - {path: [/etc/apt/sources.list.d/steadfast-elasticsearch.sources, /etc/apt/keyrings/steadfast-elasticsearch.asc], state: absent}
      when: __cluster_files.validation.install | select('match', 'remove /etc/apt/') | list | length > 0

    - name: Install Java, and the tools that download and unpack Elasticsearch
      ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
      vars:
        cluster_packages: "{{ __elasticsearch_config.packages }}"
      when: __elasticsearch_config.packages | length > 0

    - name: Add the package repository of Elastic
      ansible.builtin.include_tasks: repository.yml
      when: elasticsearch_install == 'repository' and not __cluster_files.validation.is_installed

    - name: Download Elasticsearch and its plugins
      ansible.builtin.get_url:
        url: "{{ item.url }}"
        dest: "{{ item.dest }}"
        checksum: "{{ item.checksum }}"
        mode: "0644"
      loop: "{{ __cluster_files.validation.downloads | selectattr('url', 'defined') | list }}"
      loop_control: &file
        label: "{{ item.dest | basename }}"

    - name: Copy Elasticsearch and its plugins from the controller
      ansible.builtin.copy:
        src: "{{ item.file }}"
        dest: "{{ item.dest }}"
        mode: "0644"
      diff: false
      loop: "{{ __cluster_files.validation.downloads | selectattr('file', 'defined') | list }}"
      loop_control: *file

    - name: Issue the TLS certificate of the node
      steadfast.ha.on_controller:
        module: steadfast.ha.elasticsearch_certificate
        arguments:
          directory: "{{ elasticsearch_ca_dir }}"
          cluster: "{{ elasticsearch_cluster_name }}"
          name: "{{ inventory_hostname }}"
          names: "{{ __cluster_values.by_host[inventory_hostname].names }}"
          days: "{{ elasticsearch_certificate_days }}"
      # the first one creates the CA
      throttle: 1
      when: __elasticsearch_config.renewal | length > 0 or __elasticsearch_config.lacks_gitignore

    # A running node loads them by itself.
    - name: Copy the certificates
      steadfast.ha.node_files:
        files:
          - path: ["{{ item.dest }}"]
            content: "{{ lookup('ansible.builtin.file', item.file | realpath, rstrip=false) }}"
            group: "{{ elasticsearch_service_group }}"
            mode: "0640"
      diff: false
      loop: "{{ __elasticsearch_config.certificates }}"
      loop_control: *file

- name: Give the nodes the generated password and certificates
  ansible.builtin.include_tasks: secrets.yml
  vars:
    __elasticsearch_takers: "{{ __cluster_plan.details.secret_takers }}"
  when: __cluster_plan.details.secret_takers | length > 0
