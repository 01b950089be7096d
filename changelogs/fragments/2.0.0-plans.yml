---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - roles keepalived, redis_cluster, elasticsearch, tomcat - the plan did not name each package that the run asks for.
  - roles elasticsearch, tomcat - the plan did not name the user and the group that the run creates.
  - role pacemaker - the plan of a first run did not say that the user hacluster gets a password.
