---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file rehearsal.yml for inventories/web_stack. See tomcat.yml and elasticsearch.yml beside it for the reasons.
files:
  /builds/shop-1.war: shop.war
variables:
  tomcat_java_options: -Xms48m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  elasticsearch_heap: 384m
  elasticsearch_install: archive
  elasticsearch_source: {file: "{{ inventory_dir }}/elasticsearch.tar.gz", checksum: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/checksum') }}"}
  elasticsearch_java_packages: [openjdk-21-jre-headless]
