---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - role elasticsearch - ``elasticsearch.yml``, the JVM options and the unit come from templates that you can replace. The checks and the
    plan judge the rendered files.
  - role elasticsearch - the main playbook adds and removes nodes. Moving shards off a node needs ``elasticsearch_allow_data_move``.
  - role elasticsearch - the unit's name and directory, the user, the group and the role's own directories are variables.
bugfixes:
  - role elasticsearch - ``elasticsearch.yml`` and the JVM options are read as the server reads them, also with braces and with ``yes`` for ``true``.
  - role elasticsearch - the unit allows ``chown``, without which versions 8 and 9 do not start.
