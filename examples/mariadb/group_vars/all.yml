---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Keep vault_drill_password in a vault.
database_vip: 192.0.2.10

drill_client: app1
drill_probes:
  - name: rows
    kind: command
    timeout_ms: 2000
    command:
      - /usr/bin/mariadb
      - --defaults-group-suffix=-drill
      - --execute=INSERT INTO writes VALUES ('{run}', {number})
    read_command:
      - /usr/bin/mariadb
      - --defaults-group-suffix=-drill
      - --skip-column-names
      - --execute=DELETE FROM writes WHERE run = '{run}' RETURNING number
