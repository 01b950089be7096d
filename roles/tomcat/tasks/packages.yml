---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What the checks of the files need. Nothing here affects a running Tomcat or Apache.
- name: Install packages
  ansible.builtin.include_tasks: ../../cluster/tasks/install_packages.yml
  vars:
    cluster_packages: "{{ __cluster_steps.packages.names }}"
  when: "'packages' in __cluster_steps"

# On EL, conf.d/ssl.conf names a certificate that only the first start of Apache creates. The checks come before that.
- name: Create the default certificate of mod_ssl
  ansible.builtin.systemd_service:
    name: httpd-init.service
    state: started
  when: "'default_certificate' in __cluster_steps"

- name: Install Tomcat from its archive
  ansible.builtin.include_tasks: install_archive.yml
  when: "'archive' in __cluster_steps"

- name: Build mod_jk
  ansible.builtin.include_tasks: ../../mod_jk/tasks/build.yml
  when: "'build' in __cluster_steps"

- name: Store the archives of the applications
  vars:
    __tomcat_archive: "{{ __tomcat_installation.archives[item] }}"
  when: "'applications' in __cluster_steps"
  block:
    # The user of Tomcat may not exist yet. install.yml opens the directory to its group, and to no others.
    - name: Create the directory for application archives
      ansible.builtin.command:
        argv: [install, --directory, --mode=0700, "{{ __cluster_steps.applications.directory }}"]
        creates: "{{ __cluster_steps.applications.directory }}"

    - name: Copy applications from the controller
      ansible.builtin.copy:
        src: "{{ __tomcat_archive.file }}"
        dest: "{{ __tomcat_archive.path }}"
        mode: "0644"
      loop: "{{ __cluster_steps.applications.from_controller }}"

    - name: Download applications
      ansible.builtin.get_url:
        url: "{{ __tomcat_archive.url }}"
        dest: "{{ __tomcat_archive.path }}"
        checksum: sha256:{{ __tomcat_archive.sha256 }}
        mode: "0644"
      loop: "{{ __cluster_steps.applications.from_urls }}"

    - name: Copy applications that are on the node
      steadfast.ha.tomcat_step:
        step: store
        config: "{{ __tomcat_archive }}"
      loop: "{{ __cluster_steps.applications.from_node }}"

    - name: Convert applications from javax to jakarta
      ansible.builtin.command:
        argv:
          - sh
          - -ec
          - '"$0" "$1" "$1.war"; chmod 644 "$1.war"; mv "$1.war" "$2"'
          - "{{ __tomcat_installation.converter }}"
          - "{{ __tomcat_archive.path }}"
          - "{{ __tomcat_archive.deployed }}"
      changed_when: true
      loop: "{{ __cluster_steps.applications.converted }}"
