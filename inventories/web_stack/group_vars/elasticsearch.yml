---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

elasticsearch_version: 9.5.3
elasticsearch_cluster_name: shop
elasticsearch_heap: 2g
elasticsearch_client_sources: [192.0.2.0/24]
