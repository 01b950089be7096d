---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - roles tomcat and mod_jk - each file comes from a template that you can replace, for example with ``tomcat_config_template`` or ``mod_jk_workers_template``.
    A route that no worker has, and a port or secret that differs between ``server.xml`` and ``workers.properties``, are refused with host, file and line.
  - roles tomcat and mod_jk - the tags ``install``, ``config`` and ``verify``.
  - roles tomcat and mod_jk - paths and unit names are variables, such as ``tomcat_service_name`` and ``mod_jk_layout``.
breaking_changes:
  - role tomcat - ``tomcat_is_clustered`` is now ``tomcat_cluster_enabled``, and ``tomcat_verify_closed`` is ``tomcat_firewall_check_enabled``.
    ``ha_no_log`` replaces ``tomcat_no_log`` and ``mod_jk_no_log``.
bugfixes:
  - role mod_jk - ``mod_jk_properties`` takes variables, and references to any prefix. A line without effect is a warning.
  - tomcat_info - beside an Apache that the role did not set up, it says that it reads only the role's own files.
