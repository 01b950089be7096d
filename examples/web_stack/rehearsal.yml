---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For a copy of inventories/web_stack. See docs/examples/web-stack.md.
prepare: prepare-twin.yml
package_sources: [artifacts.elastic.co]
variables:
  # With your own WAR file, remove this list, and name the file under "files".
  tomcat_applications:
    - {name: shop, file: "{{ inventory_dir }}/stand-ins/shop.war", pages: [/, /cart]}
  tomcat_java_options: -Xms48m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  elasticsearch_heap: 384m
