---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Four master-eligible nodes tolerate no more failures than three.
elasticsearch_node_roles: [data]
