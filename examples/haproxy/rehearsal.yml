---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

addresses: {lb1: 192.0.2.11, lb2: 192.0.2.12, web1: 192.0.2.21, web2: 192.0.2.22}
prepare: prepare.yml
