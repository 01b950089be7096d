---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Tomcat is unpacked beside its directory, and moved there when it is complete.
- name: Create an empty directory for Tomcat
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __tomcat_installation.home }}.new"], state: absent, is_recursive: true}
      - {path: ["{{ __tomcat_installation.home }}.new"], state: directory, mode: "0755"}

- name: Download the archive of Tomcat
  ansible.builtin.get_url:
    url: "{{ __cluster_steps.download_archive.url }}"
    dest: "{{ __tomcat_installation.home }}.tar.gz"
    checksum: "{{ __cluster_steps.download_archive.checksum }}"
    mode: "0644"
  register: __tomcat_download
  when: "'download_archive' in __cluster_steps"

# The step params has compared the checksum of a file on the controller.
- name: Unpack Tomcat, without its example applications
  ansible.builtin.unarchive:
    src: "{{ __tomcat_download.dest | default(__tomcat_installation.archive_file) }}"
    remote_src: "{{ __tomcat_download is not skipped }}"
    dest: "{{ __tomcat_installation.home }}.new"
    extra_opts: [--strip-components=1, --no-same-owner, --no-same-permissions]
    exclude: ["*/webapps"]
    mode: u=rwX,go=rX

- name: Move Tomcat to its directory
  ansible.builtin.command:
    argv: [mv, --no-target-directory, --backup=numbered, "{{ __tomcat_installation.home }}.new", "{{ __tomcat_installation.home }}"]
  changed_when: true
