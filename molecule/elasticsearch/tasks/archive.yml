---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Variable: archive_major, the major version of Elasticsearch.
- name: Build the archive, or find it in the cache
  ansible.builtin.command:
    argv: ["{{ lab_driver }}", archive, elasticsearch, --version, "{{ archive_major }}"]
  register: archive_build
  changed_when: false

- name: Save the path of the archive for the inventory
  ansible.builtin.copy:
    content: "{{ archive_build.stdout }}\n"
    dest: "{{ scenario_dir }}/elasticsearch-{{ archive_major }}.json"
    mode: "0644"
