---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - all roles - every configuration file comes from a template in the role, and a variable such as ``keepalived_config_template`` replaces it.
    The checks read the rendered text, so your own template gets the same ones.
  - all roles - the tags ``install``, ``config`` and ``verify`` select parts of a run. No tag skips a check.
minor_changes:
  - all roles - boolean variables end in ``_enabled``, and ``ha_no_log`` replaces the ``_no_log`` variables of the roles.
  - heartbeat - ``heartbeat_config_template`` and its relatives replace the ``_content`` variables.
  - keepalived - ``keepalived_extra_here`` is now ``keepalived_host_extra``.
bugfixes:
  - node - a refused run no longer changes ``/etc/hosts`` first.
  - keepalived - includes, parameters, conditions and sequences in a running configuration are read as keepalived reads them.
    Such a group can be taken over one node at a time.
  - keepalived_verify - always asks the daemon. It had passed with two masters when the instances were in an included file.
  - keepalived - a mistyped address gets a message instead of a Python error.
