---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

security_fixes:
  - Diffs and plans do not show a secret that a change replaces or removes, one of several lines, or one that a template has escaped.
  - role pacemaker - a parameter from Ansible Vault is not shown by ``-vvv``, even if it is not in ``pacemaker_secrets``.
