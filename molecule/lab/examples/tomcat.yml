---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The demo application, in place of the shop.
tomcat_applications:
  - {name: shop, file: "{{ example_dir }}/demo-1.war", pages: [/, /test.jsp]}
# Limits of the lab.
tomcat_java_options: -Xms48m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
