---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The archive comes first: with a wrong checksum no compiler is installed.
- name: Create the build directory
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __cluster_steps.build.directory }}"], state: directory, mode: "0700"}

- name: Fetch the source and compare its checksum
  ansible.builtin.get_url:
    url: "{{ __cluster_steps.build.url }}"
    dest: "{{ __cluster_steps.build.directory }}/source.tar.gz"
    checksum: "{{ __cluster_steps.build.checksum }}"
    mode: "0644"

- name: Install the build dependencies
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __redis_cluster_config.server.packages }}"

- name: Unpack the source
  ansible.builtin.unarchive:
    src: "{{ __cluster_steps.build.directory }}/source.tar.gz"
    dest: "{{ __cluster_steps.build.directory }}"
    remote_src: true
    # Root runs these files, so they must not belong to the user ids in the archive.
    extra_opts: [--strip-components=1, --no-same-owner, --no-same-permissions]

# The directory is named after the version, so that a new build never overwrites a running program.
- name: Build and install the server
  ansible.builtin.command:
    cmd: >-
      make --jobs={{ ansible_facts['processor_vcpus'] | default(1) }} BUILD_TLS=yes USE_SYSTEMD=yes
      PREFIX={{ __cluster_steps.build.prefix }} install
    chdir: "{{ __cluster_steps.build.directory }}"
    creates: "{{ __redis_cluster_config.server.binary }}"

# A user that a package has created stays as it is.
- name: Create the user that instances run as
  ansible.builtin.command:
    argv: [systemd-sysusers, --inline, "u {{ __redis_cluster_config.server.user }} -"]
  register: __redis_cluster_user
  changed_when: __redis_cluster_user.stderr | length > 0
