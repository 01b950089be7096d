---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The file rehearsal.yml for the first example of docs/systems/redis_cluster.md. See docs/rehearse.md.
addresses: {db1: 192.0.2.11, db2: 192.0.2.12, db3: 192.0.2.13}
