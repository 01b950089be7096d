---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: tomcat_single_host
# The default. RELEASE=NAME chooses another.
release: bookworm
nodes:
  node1: {groups: [tomcat, mod_jk], networks: [service]}
  client: {groups: [lab_clients], networks: [service]}
