---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file rehearsal.yml for the first example of docs/systems/elasticsearch.md. See docs/rehearse.md.
addresses: {es1: 192.0.2.11, es2: 192.0.2.12, es3: 192.0.2.13}
variables:
  elasticsearch_heap: 384m
  # Our tests cannot reach Elastic's repository. They take the archive of `molecule/lab/lab archive elasticsearch`, which needs the Java of Debian 13.
  # In place of these lines, you may write "package_sources: [artifacts.elastic.co]".
  elasticsearch_install: archive
  elasticsearch_source: {file: "{{ inventory_dir }}/elasticsearch.tar.gz", checksum: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/checksum') }}"}
  elasticsearch_java_packages: [openjdk-21-jre-headless]
