---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - all roles - every configuration file comes from a template in the role, and a variable such as ``keepalived_config_template`` replaces it.
    The checks read the rendered text, so your own template gets the same ones.
  - all roles - the tags ``install``, ``config`` and ``verify`` select parts of a run. No tag skips a check.
minor_changes:
  - all roles - systemd tests a unit from your own template before any change.
  - all roles - boolean variables end in ``_enabled``, and ``ha_no_log`` replaces the ``_no_log`` variables of the roles.
  - heartbeat - ``heartbeat_config_template`` and its relatives replace the ``_content`` variables.
  - keepalived - ``keepalived_extra_here`` is now ``keepalived_host_extra``.
bugfixes:
  - all roles - on bare nodes, the program is installed and tests its files before the role ``node`` configures the nodes.
  - all roles - a refused run reports ``changed=0`` also in check mode.
  - all roles - values from Ansible Vault are hidden in diffs also inside the role's variables, and so are the values that they replace.
  - node - a refused run no longer changes ``/etc/hosts`` first.
  - keepalived - includes, parameters, conditions and sequences in a running configuration are read as keepalived reads them.
    Such a group can be taken over one node at a time.
  - keepalived_verify - always asks the daemon. It had passed with two masters when the instances were in an included file.
  - keepalived - a mistyped address gets a message instead of a Python error.
