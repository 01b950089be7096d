---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file rehearsal.yml for the first example of docs/systems/tomcat.md. See docs/rehearse.md.
addresses: {app1: 192.0.2.21, app2: 192.0.2.22, app3: 192.0.2.23, lb1: 192.0.2.11, lb2: 192.0.2.12}
files:
  # Our tests pack two small pages into it.
  /builds/shop-1.war: shop.war
variables:
  tomcat_java_options: -Xms48m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
