---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The lab's archive, in place of the vendor's repository.
example_archive: "{{ lookup('ansible.builtin.file', example_dir ~ '/elasticsearch.json') | from_json }}"
elasticsearch_version: "{{ example_archive.version }}"
elasticsearch_install: archive
elasticsearch_source: {file: "{{ example_archive.path }}", checksum: "{{ example_archive.checksum }}"}
elasticsearch_java_packages: [openjdk-21-jre-headless]
# In place of the operator's vault, for the example of version 3.0.0.
vault_elastic: hidden-example-1
# Limits of the lab.
elasticsearch_heap: 384m
elasticsearch_limit_nofile: 10000
elasticsearch_sysctl: {}
