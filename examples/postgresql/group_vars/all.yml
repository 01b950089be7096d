---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For prepare.yml and rebuild.yml. Keep vault_replication_password and vault_drill_password in a vault.
database_vip: 192.0.2.10
database_address: "{{ ansible_host }}"

drill_client: app1
drill_rejoin_playbook: rebuild.yml
drill_probes:
  - name: rows
    kind: command
    timeout_ms: 2000
    # Debian's /usr/bin/psql is a Perl script, which takes longer than the write.
    command:
      - /usr/lib/postgresql/15/bin/psql
      - -Xqw
      - --dbname=host={{ database_vip }} user=drill dbname=drill
      - --command=INSERT INTO writes VALUES ('{run}', {number})
    read_command:
      - /usr/lib/postgresql/15/bin/psql
      - -XqwAt
      - --dbname=host={{ database_vip }} user=drill dbname=drill
      - --command=DELETE FROM writes WHERE run = '{run}' RETURNING number
