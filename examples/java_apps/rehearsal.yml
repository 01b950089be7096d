---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

addresses: {app1: 192.0.2.21, app2: 192.0.2.22, lb1: 192.0.2.11, lb2: 192.0.2.12}
prepare: prepare-twin.yml
variables:
  ansible_pipelining: true
  vault_ann: stand-in-1
  # With your own WAR files, remove this list, and name them under "files".
  tomcat_applications:
    - {name: hawtio, file: "{{ inventory_dir }}/stand-ins/hawtio.war"}
    - {name: shop, file: "{{ inventory_dir }}/stand-ins/shop.war", pages: [/, /welcome.jsp]}
    - {name: reports, file: "{{ inventory_dir }}/stand-ins/reports.war"}
  tomcat_java_options: -Xmx96m -Duser.home=/srv/shop -XX:+UseSerialGC -XX:TieredStopAtLevel=1
