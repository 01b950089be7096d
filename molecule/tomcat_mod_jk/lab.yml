---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: tomcat_mod_jk
# The default. RELEASE=NAME chooses another.
release: trixie
nodes:
  # users and balancers are on one network, balancers and workers on another
  lb1: {groups: [mod_jk, keepalived]}
  lb2: {groups: [mod_jk, keepalived]}
  app1: {groups: [tomcat], networks: [cluster]}
  app2: {groups: [tomcat], networks: [cluster]}
  app3: {groups: [tomcat], networks: [cluster]}
  # on both networks, to test that the workers refuse it
  client: {groups: [lab_clients]}
